namespace Ha.Core.Catalog;

/// <summary>The texts of the request log.</summary>
public static class RequestLogMessages
{
    /// <summary>One of HAProxy's termination codes, as a clause: who ended the request, and in which phase.</summary>
    public static Message RequestEnded(string code) => code switch
    {
        "CR" or "cR" => Message.Of($"the client did not send a complete request"),
        ['C', _] => Message.Of($"the client closed the connection"),
        ['c', _] => Message.Of($"the client was idle for too long"),
        "SC" => Message.Of($"no server was up, or the server refused the connection"),
        "SH" => Message.Of($"the server closed the connection before it responded"),
        ['S', _] => Message.Of($"the server closed the connection"),
        "sC" => Message.Of($"the server did not accept the connection in time"),
        "sH" => Message.Of($"the server did not respond in time"),
        "sQ" => Message.Of($"no server was free in time"),
        ['s', _] => Message.Of($"the server was idle for too long"),
        "PH" or "PD" => Message.Of($"HAProxy rejected the server's response or the client's data as invalid"),
        ['P', _] => Message.Of($"HAProxy rejected the request"),
        ['L', _] => Message.Of($"HAProxy responded itself"),
        ['R', _] => Message.Of($"HAProxy ran out of memory, sockets or source ports"),
        ['D', _] => Message.Of($"HAProxy closed the connection because the server went down"),
        ['U', _] => Message.Of($"HAProxy closed the connection to a backup server because another server came up"),
        ['K', _] => Message.Of($"an administrator or the cluster closed the connection"),
        _ => Message.Of($"HAProxy ended the request with the code {code}"),
    };

    /// <summary>Why a request reaches no server, as a clause.</summary>
    public static Message RequestStopped(RequestRule rule) => rule switch
    {
        RequestRule.NoListener => Message.Of($"no service listens on this port"),
        RequestRule.Handshake => Message.Of($"the client and the port do not agree on TLS"),
        RequestRule.InvalidRequest => Message.Of($"the request is malformed, incomplete or too large"),
        RequestRule.NoService => Message.Of($"no service matches the host name and path"),
        RequestRule.Misdirected => Message.Of($"the TLS connection was opened for another host name"),
        RequestRule.HttpsRedirect => Message.Of($"HTTP redirects to HTTPS"),
        RequestRule.AmbiguousPath => Message.Of($"a server could read this spelling as a protected path"),
        RequestRule.DenyList => Message.Of($"the client's address is on the deny list"),
        RequestRule.Blocked => Message.Of($"the client's address is blocked"),
        RequestRule.AllowList => Message.Of($"the client's address is not on the allow list"),
        RequestRule.ClientCertificate => Message.Of($"the client has no valid certificate"),
        RequestRule.RateLimit => Message.Of($"the client has exceeded the rate limit"),
        RequestRule.Password => Message.Of($"the password is missing, wrong or not verified"),
        RequestRule.ForwardAuth => Message.Of($"the authentication server has not admitted the request"),
        RequestRule.Maintenance => Message.Of($"the service is in maintenance"),
        RequestRule.Redirect => Message.Of($"the service redirects this path"),
        RequestRule.NotFound => Message.Of($"the service responds to every request with the status 404"),
        RequestRule.NoServer => Message.Of($"all servers are down, drained or without weight"),
    };

    public static Message RequestHandshakeFailed(string error) =>
        Message.Of($"the connection ended before its first request ({error:text})");

    public static Message RequestLogSampled(long skipped) =>
        Message.Of($"The log is a sample, because too many requests arrived. In this period it left out about "
            + $"{skipped}, of all services together.");

    public static Message RequestExportCut(int limit) =>
        Message.Of($"The export has only the newest {limit} requests. Narrow the search, or set an earlier end.");

    public static Message RequestLogNodeSilent(string node) =>
        Message.Of($"{node} does not respond, so its requests come from a copy that may be incomplete.");

    public static Message RequestLogPortUnavailable(string node, int port, string error) =>
        Message.Of($"{node} records no requests, because it cannot use UDP port {port} of 127.0.0.1: {error:text}. "
            + $"Stop the process that uses the port.");

    public static Message RequestLogStorageFailed(string node, string error) =>
        Message.Of($"{node} cannot use the files of its request log: {error:text}. Check its disk.");
}
