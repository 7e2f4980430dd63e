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

    /// <summary>Follows the fields, and precedes the name of a <see cref="RequestRule"/>, a number or a dash.</summary>
    public const string MarkStart = "\" mark=\"";

    /// <summary>The mark of a request that stands for <see cref="SampleSize"/> successful ones.</summary>
    public const string SampleMark = "0";

    public const int SampleSize = 64;

    internal const string HostVariable = "txn.ha_host";

    internal const string KeepHost = $"http-request set-var({HostVariable}) req.hdr(host),bytes(0,255)";

    /// <summary>Rules and samples exclude each other, and each further field would cost every request.</summary>
    internal const string MarkVariable = "txn.ha_mark";

    /// <summary>The format of <c>option httplog</c>, whose request line could have a query or a password.</summary>
    internal const string HttpLine = "%ci:%cp [%tr] %ft %b/%s %TR/%Tw/%Tc/%Tr/%Ta %ST %B %CC %CS %tsc "
        + $"%ac/%fc/%bc/%sc/%rc %sq/%bq %hr %hs \"%HM %HPO%{{-M}}[var({QueryVariable})] %HV\"";

    /// <summary>The rule of a frontend. A user's target in the format rfc5424 also gets the structured data.</summary>
    internal const string MaskQuery = $"http-request set-var({QueryVariable}) str(?***) if {{ query -m found }}";

    /// <summary>The rule of a backend that logs query strings. HAProxy neither shortens nor encodes a variable.
    /// </summary>
    internal const string ShowQuery = $"http-request set-var({QueryVariable}) "
        + @"'pathq,bytes(0,1024),regsub(^[^?]*,),regsub(\x22,#22,g),regsub([^!-~],_,g)' if { query -m found }";

    private const string QueryVariable = "txn.ha_query";

    /// <summary>Requests a second of one backend. The receiver takes twice as many, which leaves room for errors.
    /// </summary>
    private const int SampledFrom = 1000;

    private const string Host = $"%{{+E}}[var({HostVariable})]";
    private const string Mark = $"{MarkStart}%[var({MarkVariable})]\"]";

    /// <summary>
    /// The rules of a backend that leave most successes out of all logs under load. The journal would otherwise take
    /// nearly half of a node's CPU, and drop errors at its own rate limit.
    /// </summary>
    internal static ImmutableArray<string> Sampling =>
    [
        $"http-response set-var({MarkVariable}) rand({SampleSize}) "
            + $"if {{ be_sess_rate gt {SampledFrom} }} {{ status 200:399 }}",
        $"http-response set-log-level silent if {{ var({MarkVariable}) -m int gt 0 }}",
    ];

    internal static string Fields(bool isHttp) => isHttp
        ? $"{Start}%b %s %ci %ST %B %Tc %Tr %Ta %ts %HM "
            + $"%{{+E}}HPO%{{+E,-M}}[var({QueryVariable})] {Host}{Mark}"
        : $"{Start}%b %s %ci - %B %Tc - %Tt %ts - - {Host}{Mark}";
}
