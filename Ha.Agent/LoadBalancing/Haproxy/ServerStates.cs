using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Carries the states of generated servers across a reload. A new worker would otherwise send requests to a server that
/// is down until its first check, and would have no address for a DNS name until it is resolved.
/// </summary>
internal static class ServerStates
{
    // The format version, and the columns of "show servers state".
    private const string Empty = "1\n", Stopped = "0", Running = "2", Stopping = "3";
    private const int Backend = 1, Server = 3, Operational = 5, Administrative = 6, Weight = 7, Health = 12;
    private const int DnsName = 17;

    /// <summary>A word in the definition of a server that may be a replica.</summary>
    private const string Role = "#role";

    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(1);

    /// <summary>HAProxy warns of each state that it loads, so with <c>zero-warning</c> it would not start.</summary>
    public static bool CanBeLoadedBy(string config) => !HaproxyFiles.Lines(HaproxyFiles.Parsed(config))
        .Any(static line => line.AsSpan().TrimStart().StartsWith("zero-warning", StringComparison.Ordinal));

    /// <summary>The lines that define each generated server, by backend and name.</summary>
    public static Dictionary<(string, string), string> ReadDefinitions(GeneratedLayout layout)
    {
        var definitions = new Dictionary<(string, string), string>();
        var (backend, defaults) = ("", "");
        foreach (var line in HaproxyFiles.Lines([layout.ServicesFile]))
        {
            var words = line.Split(' ', 3, StringSplitOptions.RemoveEmptyEntries);
            if (words is ["backend", var name, ..]) (backend, defaults) = (name, "");
            else if (line.AsSpan().Trim() is ServiceRenderer.RoleMark) defaults += $"{Role} ";
            else if (words is ["default-server", ..]) defaults += line;
            else if (words is ["server", var server, ..]) definitions[(backend, server)] = defaults + line;
        }

        return definitions;
    }

    /// <summary>Null for a server that is not generated.</summary>
    public static int? FindWeight(GeneratedLayout layout, string backend, string server) =>
        ReadDefinitions(layout).TryGetValue((backend, server), out var line)
            ? ServerLine.WeightIn(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)) : null;

    /// <remarks>
    /// A saved state overrides the configured port, so changed servers are omitted. So are those that are simply up,
    /// because HAProxy reads the file once for each backend. A new server gets no client before a passed check, unless
    /// no other serves. So does a changed or new server whose address has failed. One that may be a replica waits even
    /// then.
    /// </remarks>
    /// <returns>Whether a database has no server until its first checks.</returns>
    public static bool Save(GeneratedLayout layout, Dictionary<(string, string), string> before, string states)
    {
        var after = ReadDefinitions(layout);
        var known = states.Split('\n').Select(static line => line.Split(' '))
            .Where(columns => columns.Length > DnsName && before.ContainsKey(KeyOf(columns))).ToList();
        var kept = known.FindAll(columns => before[KeyOf(columns)] == after.GetValueOrDefault(KeyOf(columns)));
        var failed = known.Where(static columns => columns[Operational] is Stopped or Stopping)
            .Select(columns => AddressIn(before[KeyOf(columns)].Split(' '))).ToHashSet();
        var fresh = after.Where(entry => entry.Value != before.GetValueOrDefault(entry.Key))
            .Select(static entry => (entry.Key, Words: entry.Value.Split(' '))).ToList();
        var hopeful = fresh.Where(one => !failed.Contains(AddressIn(one.Words)) && ServerLine.WeightIn(one.Words) > 0)
            .Select(static one => one.Key.Item1).ToHashSet();
        var served = kept.Where(columns => IsUp(columns) && columns[Weight] != "0"
                && !after[KeyOf(columns)].Split(' ').Contains("backup"))
            .Select(static columns => columns[Backend]).ToHashSet();
        var carried = kept.FindAll(columns =>
            IsUndecided(columns) ? served.Contains(columns[Backend]) : !IsUp(columns) || columns[DnsName] != "-");
        var passed = (from columns in known
            let words = before[KeyOf(columns)].Split(' ')
            where IsUp(columns) && IsChecked(words)
            select (Backend: columns[Backend], AddressIn(words))).ToHashSet();
        var unproved = after.Where(entry => HasRole(entry.Value)
                && !passed.Contains((entry.Key.Item1, AddressIn(entry.Value.Split(' ')))))
            .ExceptBy(carried.Select(KeyOf), static entry => entry.Key).ToDictionary();
        var added = from one in fresh
            where !unproved.ContainsKey(one.Key) && IsChecked(one.Words) && (failed.Contains(AddressIn(one.Words))
                ? served.Contains(one.Key.Item1) || hopeful.Contains(one.Key.Item1)
                : served.Contains(one.Key.Item1) && !before.ContainsKey(one.Key))
            select Line(one.Key, one.Words, Stopping);
        File.WriteAllText(layout.ServerStateFile, Empty + string.Concat(carried
            .Select(static columns => string.Join(' ', columns) + "\n").Concat(added).Concat(AwaitCheck(unproved))));
        return unproved.Keys.Select(static key => key.Item1).Except(passed.Select(static one => one.Backend)).Any();

        static (string, string) KeyOf(string[] columns) => (columns[Backend], columns[Server]);

        // A new worker forgets the passed checks of a failed server, so frequent reloads would keep it down.
        static bool IsUndecided(string[] columns) => columns[Administrative] == "0" && (columns[Operational] == Stopping
            || (columns[Operational], columns[Health], columns[DnsName]) is (Stopped, not "0", "-"));

        static bool IsUp(string[] columns) => (columns[Operational], columns[Administrative]) == (Running, "0");
    }

    /// <summary>
    /// For a reload that the agent does not run: keeps the servers that fail their checks or await the first, and the
    /// addresses of DNS names.
    /// </summary>
    public static void SaveFailed(GeneratedLayout layout, string states, IReadOnlyCollection<(string, string)> disabled)
    {
        var failed = from line in states.Split('\n')
            let columns = line.Split(' ')
            where columns.Length > DnsName
                && columns[Administrative] == "0" && (columns[Operational] != Running || columns[DnsName] != "-")
            select line + "\n";
        var held = disabled.Count == 0 ? [] : Hold(ReadDefinitions(layout), disabled);
        File.WriteAllText(layout.ServerStateFile, Empty + string.Concat(held.Concat(failed)));
    }

    /// <summary>
    /// For a start: a server of a database is down until its first check has passed. HAProxy would send the first
    /// clients to a replica.
    /// </summary>
    public static void SaveUnchecked(GeneratedLayout layout, IEnumerable<(string, string)> disabled)
    {
        var lines = string.Concat(Hold(ReadDefinitions(layout), disabled).Concat(AwaitCheck(ReadRoleServers(layout))));
        if (lines.Length > 0) File.WriteAllText(layout.ServerStateFile, Empty + lines);
        else Clear(layout);
    }

    /// <summary>The definitions of the servers that may be replicas.</summary>
    public static Dictionary<(string, string), string> ReadRoleServers(GeneratedLayout layout)
    {
        var definitions = ReadDefinitions(layout);
        return definitions.Where(entry => HasRole(entry.Value)
            // The files of 0.4.0 have no mark.
            || definitions.ContainsKey((entry.Key.Item1 + ProxyNames.PortCheckSuffix, entry.Key.Item2))).ToDictionary();
    }

    public static bool HoldsAny(GeneratedLayout layout) => FileStatus.Of(layout.ServerStateFile)?.Length > Empty.Length;

    /// <summary>Empties the file, so that a later start or reload gets no outdated states.</summary>
    public static void Clear(GeneratedLayout layout)
    {
        if (File.Exists(layout.ServicesFile) && FileStatus.Of(layout.ServerStateFile)?.Length != Empty.Length)
            File.WriteAllText(layout.ServerStateFile, Empty);
    }

    private static string AddressIn(string[] definition) => definition[Array.IndexOf(definition, "server") + 2];

    private static bool IsChecked(string[] definition) =>
        definition.Contains("check") && !definition.Contains("no-check");

    private static bool HasRole(string definition) =>
        definition.StartsWith(Role, StringComparison.Ordinal) && IsChecked(definition.Split(' '));

    // HAProxy takes a server for healthy when its name is first resolved, so it starts with an address.
    private static List<string> AwaitCheck(IEnumerable<KeyValuePair<(string, string), string>> servers)
    {
        using var timeout = new CancellationTokenSource(LookupTimeout);
        return [.. from server in servers
            let words = server.Value.Split(' ')
            let address = words.Contains("resolvers") ? Resolve(AddressIn(words).Split(':')[0], timeout.Token) : null
            select Line(server.Key, words, Stopped, address: address)];
    }

    private static IPAddress? Resolve(string name, CancellationToken limit)
    {
        try
        {
            return Dns.GetHostAddressesAsync(name, limit).WaitAsync(limit).GetAwaiter().GetResult()
                .MinBy(static address => address.AddressFamily != AddressFamily.InterNetwork);
        }
        catch (Exception unknown) when (unknown is SocketException or OperationCanceledException or ArgumentException)
        {
            return null;
        }
    }

    // A disabled server starts as failed until the agent disables it again. Checks end that if the override is gone.
    private static IEnumerable<string> Hold(
        Dictionary<(string, string), string> definitions, IEnumerable<(string, string)> disabled) =>
        from key in disabled
        let words = definitions.GetValueOrDefault(key, "").Split(' ')
        where IsChecked(words)
        select Line(key, words, Stopped, health: 0);

    // By default, the first check decides the server's state.
    private static string Line((string Backend, string Server) key, string[] definition, string state,
        int? health = null, IPAddress? address = null)
    {
        var rise = Unsigned.Parse<int>(definition[Array.LastIndexOf(definition, "rise") + 1]) ?? 1;
        var port = AddressIn(definition).Split(':')[^1].TrimStart('+');
        health ??= state == Stopped ? rise - 1 : rise;
        return $"0 {key.Backend} 0 {key.Server} {address?.ToString() ?? "-"} "
            + $"{state} 0 1 1 0 1 0 {health} 6 0 0 0 - {port} -\n";
    }
}
