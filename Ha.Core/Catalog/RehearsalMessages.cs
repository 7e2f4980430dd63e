namespace Ha.Core.Catalog;

/// <summary>The evidence that a change makes a site worse.</summary>
public static class RehearsalMessages
{
    public static Message RehearsalWorse(string url, string before, string after) =>
        Message.Of($"{url} gave {before}, and would give {after}");

    public static Message RehearsalOtherAuthority(string url, string authority) =>
        Message.Of($"{url} has a certificate that leads to the authority {authority}, and would get one that does not, "
            + $"which clients that trust this authority reject; use one from it, with its intermediate certificates");

    public static Message RehearsalRedirectLoop(string url, string before, string targets) =>
        Message.Of($"{url} gave {before}, and would redirect without end, through {targets}");

    public static Message RehearsalAddsTls(string url) => Message.Of(
        $"{url} is served, and its port would expect TLS; listen on port 443 instead, and let port 80 redirect to it");

    public static Message RehearsalDropsTls(string url) =>
        Message.Of($"{url} is served, and its port would no longer speak TLS; keep a certificate on the service");

    public static Message RehearsalNoServer(string url, string server, string cause) =>
        Message.Of($"{url} is served, and would have no working server: {server} {cause}");

    public static Message RehearsalNewServer(string url, string server, string cause) =>
        Message.Of($"{url} is served, and would get a server that does not work: {server} {cause}");

    public static Message RehearsalChecksFail(string service, string result) =>
        Message.Of($"service {service} is served, and no server would pass its health check ({result})");

    public static Message RehearsalCheckPortClosed(int port) =>
        Message.Of($"fails its health check, because port {port} accepts no connection");

    public static Message RehearsalUnreachable() => Message.Of($"refuses connections, or has no route");

    public static Message RehearsalSilent() => Message.Of($"does not respond to a connection");

    public static Message RehearsalCheckFails(string result) => Message.Of($"fails its health check ({result})");

    public static Message RehearsalProtocol(string protocol, string result) =>
        Message.Of($"does not speak {protocol} ({result})");

    public static Message RehearsalStatus(int status, int before) =>
        Message.Of($"responds with {status}, and the present servers with {before}");

    public static Message RehearsalExpectsTls() => Message.Of($"expects TLS");

    public static Message RehearsalNoWeight() => Message.Of($"has the weight 0");

    public static Message RehearsalRemedy() =>
        Message.Of($"correct the change, or force it (--force) if that is intended");
}
