namespace Ha.Core.Catalog;

/// <summary>Why a test request has failed or is blind, as clauses.</summary>
public static class UrlRequestMessages
{
    public static Message SentServerError(int status) => Message.Of($"a server responded with {status}");

    public static Message SentHaproxyError(int status) =>
        Message.Of($"HAProxy itself responded with {status}, and no server did");

    public static Message SentError(int status) => Message.Of($"the response was {status}");

    public static Message SentResponderUnknown(int status) =>
        Message.Of($"the response was {status}, and does not show whether HAProxy or a server made it");

    public static Message SentWrongName(string host) => Message.Of($"the certificate does not cover {host}");

    public static Message SentExpired() => Message.Of($"the certificate has expired, or is not valid yet");

    public static Message SentRefused() => Message.Of($"the port refuses connections");

    public static Message SentClosed() => Message.Of($"the connection was closed without a response");

    public static Message SentBroken(string error) => Message.Of($"the connection or its handshake failed: {error}");

    public static Message SentTimedOut(TimeSpan limit) => Message.Of($"no response arrived within {limit}");

    public static Message SentUnreachable(string error) =>
        Message.Of($"the address is unreachable ({error}), which may be a fault of the requesting node's network");

    public static Message SentToItself() =>
        Message.Of($"no other node can send the request, and a node's connection to itself proves nothing");

    public static Message SentNeedsProxy() =>
        Message.Of($"the port takes only the PROXY protocol of its trusted proxies; test through a node instead");

    public static Message SentForwarded() =>
        Message.Of($"the kernel forwards this service, so only its virtual IP can be tested");

    public static Message SentNoSocket(string path) =>
        Message.Of($"no HAProxy listens on {path}; it may be stopped on this node");

    public static Message SentNodeAbsent(string node) => Message.Of($"{node} is not online");

    public static Message SentNodeSilent(string node) =>
        Message.Of($"{node} did not report a result in time; retry");

    public static Message SentBusy() => Message.Of($"other tests are in progress; retry");

    public static Message SentNotRun(string error) => Message.Of($"the request could not be sent: {error}");
}
