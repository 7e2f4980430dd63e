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
    private const string Empty = "1\n", Stopped = "0", Running = "2";
    private const int Backend = 1, Server = 3, Operational = 5, Administrative = 6, DnsName = 17;

    /// <summary>The lines that define each generated server, by backend and name.</summary>
    public static Dictionary<(string, string), string> ReadDefinitions(GeneratedLayout layout)
    {
        var definitions = new Dictionary<(string, string), string>();
        var (backend, defaults) = ("", "");
        foreach (var line in HaproxyFiles.Lines([layout.ServicesFile]))
        {
            var words = line.Split(' ', 3, StringSplitOptions.RemoveEmptyEntries);
            if (words is ["backend", var name, ..]) (backend, defaults) = (name, "");
            else if (words is ["default-server", ..]) defaults += line;
            else if (words is ["server", var server, ..]) definitions[(backend, server)] = defaults + line;
        }

        return definitions;
    }

    /// <remarks>
    /// A saved state overrides the configured port, so changed servers are omitted. So are those that are simply up,
    /// because HAProxy reads the file once for each backend.
    /// </remarks>
    public static void Save(GeneratedLayout layout, Dictionary<(string, string), string> before, string states)
    {
        var after = ReadDefinitions(layout);
        File.WriteAllText(layout.ServerStateFile, Empty + string.Concat(
            from line in states.Split('\n')
            let columns = line.Split(' ')
            where columns.Length > DnsName
                && (columns[Operational], columns[Administrative], columns[DnsName]) != (Running, "0", "-")
            let key = (columns[Backend], columns[Server])
            where before.TryGetValue(key, out var definition) && definition == after.GetValueOrDefault(key)
            select line + "\n"));
    }

    /// <summary>
    /// Keeps the servers that fail their checks, for a reload that the agent does not run. An operator's override is
    /// omitted, because it may have ended by then.
    /// </summary>
    public static void SaveFailed(GeneratedLayout layout, string states) =>
        File.WriteAllText(layout.ServerStateFile, Empty + string.Concat(
            from line in states.Split('\n')
            let columns = line.Split(' ')
            where columns.Length > DnsName && (columns[Operational], columns[Administrative]) == (Stopped, "0")
            select line + "\n"));

    /// <summary>
    /// For a start: a server whose role only a cluster manager knows is down until its first check has passed.
    /// HAProxy would send the first clients to a replica.
    /// </summary>
    public static void SaveUnchecked(GeneratedLayout layout)
    {
        var definitions = ReadDefinitions(layout);
        var lines = string.Concat(
            from entry in definitions
            where definitions.ContainsKey((entry.Key.Item1 + ProxyNames.PortCheckSuffix, entry.Key.Item2))
            let words = entry.Value.Split(' ')
            let rise = Unsigned.Parse<int>(words[Array.LastIndexOf(words, "rise") + 1]) ?? 1
            select $"0 {entry.Key.Item1} 0 {entry.Key.Item2} - {Stopped} 0 1 1 0 1 0 {rise - 1} 6 0 0 0 - "
                + $"{words[Array.LastIndexOf(words, "server") + 2].Split(':')[^1]} -\n");
        if (lines.Length > 0) File.WriteAllText(layout.ServerStateFile, Empty + lines);
        else Clear(layout);
    }

    /// <summary>Empties the file, so that a later start or reload gets no outdated states.</summary>
    public static void Clear(GeneratedLayout layout)
    {
        if (File.Exists(layout.ServicesFile) && FileStatus.Of(layout.ServerStateFile)?.Length != Empty.Length)
            File.WriteAllText(layout.ServerStateFile, Empty);
    }
}
