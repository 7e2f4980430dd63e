namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// How HAProxy sends requests to ha-api: as the structured data of syslog datagrams, which leaves the lines of the
/// user's own log targets as they are. UDP never makes HAProxy wait, and needs no path in its chroot.
/// </summary>
public static class RequestLogFormat
{
    /// <summary>The UDP port on the loopback address.</summary>
    public const int Port = 10693;

    /// <summary>HAProxy omits structured data that does not fit. An encoded URI has at most 3 KiB.</summary>
    public const int MaxBytes = 4096;

    /// <summary>
    /// Precedes the fields, which spaces separate: backend, server, client, status, bytes, three durations, termination
    /// code, method, path and host. A quote ends them.
    /// </summary>
    public const string Start = "[request@32473 fields=\"";

    internal const string HostVariable = "txn.ha_host";

    private const string End = $"%{{+E}}[var({HostVariable})]\"]";

    internal static string Fields(bool isHttp) => isHttp
        ? $"{Start}%b %s %ci %ST %B %Tc %Tr %Ta %ts %HM %{{+E}}HPO%{{+E}}HQ {End}"
        : $"{Start}%b %s %ci - %B %Tc - %Tt %ts - - {End}";
}
