using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Parses <c>show info</c>, <c>show stat</c> (CSV: a twentieth of the JSON form) and <c>show servers state</c>. Columns
/// are found by name, so that other versions work; a missing value is empty or zero.
/// </summary>
internal static class StatusText
{
    public static readonly ImmutableArray<string> Commands = ["show info", "show stat", "show servers state"];

    private const int MaxRaw = 200;
    private const int MaxTextLength = 200;
    private const int MaxRows = 20_000;

    public static HaproxyStatus Read(string response, int master, HaproxyStatus status) =>
        Read(Encoding.UTF8.GetBytes(response), master, status);

    public static HaproxyStatus Read(ReadOnlySpan<byte> response, int master, HaproxyStatus status)
    {
        var (info, proxies) = Read(response);
        return status with
        {
            Process = info.Count == 0 ? null : Process(info, master),
            Frontends = proxies.Frontends,
            Backends = proxies.Backends,
        };
    }

    public static ImmutableArray<HaproxyBackend> Backends(string response) =>
        Read(Encoding.UTF8.GetBytes(response)).Proxies.Backends;

    private static (SortedDictionary<string, string> Info, Proxies Proxies) Read(ReadOnlySpan<byte> response)
    {
        var info = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var proxies = new Proxies();
        StatRow? statistics = null, states = null;
        var rows = 0;
        char[] decoded = [];
        foreach (var range in response.Split((byte)'\n'))
        {
            var bytes = response[range].TrimEnd((byte)'\r');
            if (decoded.Length < bytes.Length) decoded = new char[2 * bytes.Length];
            ReadOnlyMemory<char> line = decoded.AsMemory(0, Encoding.UTF8.GetChars(bytes, decoded));
            if (line.Span.StartsWith("# pxname,", StringComparison.Ordinal)) statistics = new(line[2..], ',');
            else if (line.Span.StartsWith("# be_id ", StringComparison.Ordinal)) states = new(line[2..], ' ');
            else if (line.Length == 0 || rows++ > MaxRows) continue;
            else if (states is not null) proxies.TakeState(states.MoveTo(line));
            else if (statistics is not null) proxies.Take(statistics.MoveTo(line));
            else if (line.Span.IndexOf(": ", StringComparison.Ordinal) is > 0 and var colon && info.Count < MaxRaw)
                info[Shortened(line[..colon].ToString())] = Shortened(line[(colon + 2)..].ToString());
        }

        return (info, proxies);
    }

    public static long Number(ReadOnlySpan<char> text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : 0;

    public static int Small(long number) => (int)Math.Clamp(number, int.MinValue, int.MaxValue);

    public static string Shortened(string text) => text.Length <= MaxTextLength ? text : text[..MaxTextLength];

    private static HaproxyProcess Process(SortedDictionary<string, string> info, int master)
    {
        long Number(string name) => StatusText.Number(info.GetValueOrDefault(name));
        return new HaproxyProcess
        {
            Version = info.GetValueOrDefault("Version", ""),
            MasterPid = master,
            Pid = Small(Number("Pid")),
            UptimeSeconds = Number("Uptime_sec"),
            Connections = Number("CurrConns"),
            MaxConnections = Number("Maxconn"),
            ConnectionsTotal = Number("CumConns"),
            RequestsTotal = Number("CumReq"),
            ConnectionRate = Number("ConnRate"),
            SessionRate = Number("SessRate"),
            IdlePercent = Small(Number("Idle_pct")),
            Raw = info.ToImmutableSortedDictionary(StringComparer.Ordinal),
        };
    }
}
