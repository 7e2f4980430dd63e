namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The syslog server that receives the request log.</summary>
public sealed record SyslogTarget(bool IsTcp, HostPort Address)
{
    /// <summary>The name of its option in the cluster configuration.</summary>
    public const string Option = "requestSyslog";

    public const string Advice = "use the form `tcp://logs.example.com:514` or `udp://192.168.1.9:514`";

    private const int DefaultPort = 514;

    /// <summary>Reads <c>tcp://HOST[:PORT]</c> or <c>udp://HOST[:PORT]</c>; null for any other text.</summary>
    public static SyslogTarget? TryParse(string? text) =>
        text?.Split("://") is [("tcp" or "udp") and var scheme, var at]
        && (HostPort.TryParse(at) ?? HostPort.TryParse($"{at}:{DefaultPort}")) is { } address
            ? new(scheme == "tcp", address) : null;

    public override string ToString() => $"{(IsTcp ? "tcp" : "udp")}://{Address}";
}
