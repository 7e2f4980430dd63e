namespace Ha.Agent.Haproxy;

/// <summary>
/// The current line of a table such as <c>show stat</c>, its fields found by the names in the first line. It creates
/// strings only on request: thousands of servers have a million fields, and a collection pauses the heartbeats.
/// </summary>
internal sealed class StatRow
{
    private readonly Dictionary<string, int> columns = new(StringComparer.Ordinal);
    private readonly List<ReadOnlyMemory<char>> fields = [];
    private readonly char separator;

    public StatRow(ReadOnlyMemory<char> header, char separator)
    {
        this.separator = separator;
        MoveTo(header);
        for (var i = 0; i < fields.Count; i++) columns.TryAdd(fields[i].ToString(), i);
    }

    public StatRow MoveTo(ReadOnlyMemory<char> line)
    {
        fields.Clear();
        var text = line.Span;
        var (start, isQuoted) = (0, false);
        for (var i = 0; i < text.Length; i++)
        {
            isQuoted ^= text[i] == '"';
            if (text[i] != separator || isQuoted) continue;
            fields.Add(line[start..i]);
            start = i + 1;
        }

        fields.Add(line[start..]);
        return this;
    }

    public string Text(string column) =>
        StatusText.Shortened(Field(column).ToString().Replace("\"\"", "\"", StringComparison.Ordinal));

    public long Number(string column) => StatusText.Number(Field(column));

    public long? NumberOrNone(string column) => Field(column).IsEmpty ? null : Number(column);

    public HaproxyTraffic Traffic() => new()
    {
        Sessions = Number("scur"),
        SessionsMax = Number("smax"),
        SessionsLimit = NumberOrNone("slim"),
        SessionsTotal = Number("stot"),
        SessionRate = Number("rate"),
        RequestsTotal = NumberOrNone("req_tot"),
        BytesIn = Number("bin"),
        BytesOut = Number("bout"),
        DeniedRequests = Number("dreq"),
        DeniedResponses = Number("dresp"),
        RequestErrors = Number("ereq"),
        ConnectionErrors = Number("econ"),
        ResponseErrors = Number("eresp"),
        Retries = Number("wretr"),
        Redispatches = Number("wredis"),
        ResponseTimeMs = NumberOrNone("rtime"),
        Responses =
        [
            Number("hrsp_1xx"), Number("hrsp_2xx"), Number("hrsp_3xx"), Number("hrsp_4xx"), Number("hrsp_5xx"),
            Number("hrsp_other"),
        ],
    };

    private ReadOnlySpan<char> Field(string column)
    {
        var text = columns.TryGetValue(column, out var at) && at < fields.Count ? fields[at].Span : [];
        return text is ['"', .. var quoted, '"'] ? quoted : text;
    }
}

internal sealed class Proxies
{
    // Bits of srv_admin_state (management.txt, "show servers state"). In maintenance it is by a command (0x01), through
    // the server that it tracks (0x02), or since its name has no address (0x20). That the file says "disabled" (0x04)
    // stays noted when a command has put it back into traffic.
    private const int AnyMaintenance = 0x23, AnyDrain = 0x18, ConfiguredMaintenance = 0x04;

    private readonly ImmutableArray<HaproxyFrontend>.Builder frontends =
        ImmutableArray.CreateBuilder<HaproxyFrontend>();

    private readonly List<HaproxyBackend> backends = [];
    private readonly Dictionary<string, List<HaproxyServer>> servers = new(StringComparer.Ordinal);
    private readonly Dictionary<(string, string), HaproxyServerAdmin> states = [];

    /// <summary>The servers that the file disables, regardless of later runtime commands.</summary>
    public HashSet<(string Backend, string Server)> Disabled { get; } = [];

    public ImmutableArray<HaproxyFrontend> Frontends => frontends.ToImmutable();

    public ImmutableArray<HaproxyBackend> Backends =>
    [
        .. backends.Select(backend => backend with
        {
            Servers =
            [
                .. servers.GetValueOrDefault(backend.Name, []).Select(server => server with
                {
                    Admin = states.TryGetValue((backend.Name, server.Name), out var admin) ? admin : server.Admin,
                }),
            ],
        }),
    ];

    public void Take(StatRow row)
    {
        var (proxy, name) = (row.Text("pxname"), row.Text("svname"));
        if (proxy.Length == 0) return;
        switch (row.Text("type"))
        {
            case "0":
                frontends.Add(new HaproxyFrontend(proxy, row.Text("mode"), row.Text("status"), row.Traffic()));
                break;
            case "1":
                backends.Add(Backend(proxy, row));
                break;
            case "2":
                if (!servers.TryGetValue(proxy, out var list)) servers.Add(proxy, list = []);
                list.Add(Server(name, row));
                break;
            default:
                // A listening socket of a frontend, or what another version has invented.
                break;
        }
    }

    public void TakeState(StatRow row)
    {
        if (row.NumberOrNone("srv_admin_state") is not { } bits) return;
        var (backend, server) = (row.Text("be_name"), row.Text("srv_name"));
        if ((bits & ConfiguredMaintenance) != 0) Disabled.Add((backend, server));
        states[(backend, server)] = (bits & AnyMaintenance) != 0 ? HaproxyServerAdmin.Maintenance
            : (bits & AnyDrain) != 0 ? HaproxyServerAdmin.Drain : HaproxyServerAdmin.Ready;
    }

    private static HaproxyBackend Backend(string name, StatRow row) => new()
    {
        Name = name,
        Mode = row.Text("mode"),
        Algorithm = row.Text("algo"),
        IsUp = row.Text("status").StartsWith("UP", StringComparison.Ordinal),
        ActiveServers = StatusText.Small(row.Number("act")),
        BackupServers = StatusText.Small(row.Number("bck")),
        Queued = row.Number("qcur"),
        LastChangeSeconds = row.Number("lastchg"),
        DowntimeSeconds = row.Number("downtime"),
        Traffic = row.Traffic(),
        Servers = [],
    };

    private static HaproxyServer Server(string name, StatRow row)
    {
        var status = row.Text("status");
        var state = State(status);
        return new HaproxyServer
        {
            Name = name,
            Address = row.Text("addr"),
            State = state,
            Admin = state switch
            {
                HaproxyServerState.Drain => HaproxyServerAdmin.Drain,
                HaproxyServerState.Maintenance => HaproxyServerAdmin.Maintenance,
                HaproxyServerState.Unknown or HaproxyServerState.Up or HaproxyServerState.Down
                    or HaproxyServerState.Unchecked => HaproxyServerAdmin.Ready,
            },
            Status = status,
            Weight = StatusText.Small(row.Number("weight")),
            UserWeight = row.NumberOrNone("uweight") is { } weight ? StatusText.Small(weight) : null,
            IsBackup = row.Number("bck") == 1,
            Queued = row.Number("qcur"),
            Check = row.Text("check_status") is { Length: > 0 } result ? Check(result, row) : null,
            LastChangeSeconds = row.Number("lastchg"),
            DowntimeSeconds = row.Number("downtime"),
            LastSessionSeconds = row.NumberOrNone("lastsess") is >= 0 and var last ? last : null,
            Traffic = row.Traffic(),
        };
    }

    private static HaproxyServerCheck Check(string result, StatRow row) => new(
        result.TrimStart('*', ' '), row.Text("check_desc"), row.Text("last_chk"),
        row.NumberOrNone("check_code") is { } code ? StatusText.Small(code) : null,
        row.NumberOrNone("check_duration"), row.Number("chkfail"), row.Number("chkdown"));

    private static HaproxyServerState State(string status) => status.Split(' ', 2)[0] switch
    {
        "UP" => HaproxyServerState.Up,
        "DOWN" => HaproxyServerState.Down,
        "DRAIN" or "NOLB" => HaproxyServerState.Drain,
        "MAINT" => HaproxyServerState.Maintenance,
        "no" => HaproxyServerState.Unchecked,
        _ => HaproxyServerState.Unknown,
    };
}
