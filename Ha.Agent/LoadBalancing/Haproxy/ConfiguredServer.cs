using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A backend server that an HAProxy has loaded, or would load.</summary>
/// <param name="Weight">Null for the default.</param>
internal sealed record ConfiguredServer(string Backend, string Name, int? Weight = null, bool IsDisabled = false)
{
    /// <summary>Whether disabling it lets its requests finish. Otherwise that may close its connections.</summary>
    public bool FinishesRequests { get; init; }

    /// <summary>Those of the running process. On a cold standby, only the files tell.</summary>
    public static List<ConfiguredServer> Of(HaproxyStatus haproxy, IEnumerable<string> environment)
    {
        var files = HaproxyFiles.Parsed(haproxy.Configuration.Path);
        if (haproxy.Process is null) return Read(HaproxyFiles.Lines(files), environment);
        var mayClose = HaproxyFiles.Lines(files.Where(static file =>
                !file.Contains(GeneratedLayout.DirectoryName, StringComparison.Ordinal)))
            .Any(static line => line.Contains("shutdown-sessions", StringComparison.Ordinal));
        return
        [
            .. from backend in haproxy.Backends
               from server in backend.Servers
               select new ConfiguredServer(backend.Name, server.Name, server.UserWeight,
                   server.State is HaproxyServerState.Drain or HaproxyServerState.Maintenance)
               {
                   FinishesRequests = backend.Mode == "http" && !mayClose,
               },
        ];
    }

    public static List<ConfiguredServer> Read(IEnumerable<string> lines, IEnumerable<string> environment)
    {
        List<ConfiguredServer> servers = [];
        string? backend = null;
        foreach (var words in lines.Select(new ConfigurationTokenizer(environment).Cut))
        {
            if (words is [var keyword, ..] && HaproxyFileSearch.Sections.Contains(keyword))
                backend = words is ["backend" or "listen", var proxy, ..] ? proxy : null;
            if (backend is null) continue;
            foreach (var name in NamesIn(words))
            {
                var options = words.Skip(3).ToList();
                var weight = options.SkipWhile(static word => word != "weight").ElementAtOrDefault(1);
                servers.Add(new(
                    backend, name, weight is null ? null : Unsigned.Parse<int>(weight), options.Contains("disabled")));
            }
        }

        return servers;
    }

    // A template numbers its servers from 1 to N, or through a range such as 3-5.
    private static IEnumerable<string> NamesIn(List<string> words) => words switch
    {
        ["server", var name, ..] => [name],
        ["server-template", var prefix, var numbers, ..] when numbers.Split('-') is var range
            && Unsigned.Parse<ushort>(range[^1]) is { } last
            && (range.Length == 1 ? 1 : (int?)Unsigned.Parse<ushort>(range[0])) is { } first =>
            Enumerable.Range(first, Math.Max(last - first + 1, 0)).Select(number => $"{prefix}{number}"),
        _ => [],
    };
}
