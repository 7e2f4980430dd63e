using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

internal readonly record struct ServerKey(string Backend, string Name)
{
    /// <summary>The name in the runtime API.</summary>
    public override string ToString() => $"{Backend}/{Name}";
}

/// <summary>A server of the generated file, which may come from another node or an earlier release.</summary>
/// <param name="Address">Its port is 0 if the server takes the client's.</param>
/// <param name="Settings">Its address and options, including those of the backend, without the weight.</param>
internal sealed record ServerDefinition(ServerKey Key, HostPort Address, string Settings, int Weight)
{
    /// <summary>These lines depend on the positions or the names of servers.</summary>
    private static readonly string[] Positional = ["balance first", "stick", "cookie", "use-server", "server-template"];

    public string[] Options => Settings.Split(' ')[1..];

    public bool IsChecked { get; private init; }

    public bool IsBackup { get; private init; }

    /// <summary>Whether its check finds a database's primary, so that an unchecked server may be a replica.</summary>
    public bool HasRole { get; private init; }

    /// <summary>Whether a rule of its backend depends on the position or the name of a server.</summary>
    public bool IsPositional { get; private init; }

    public static List<ServerDefinition> Read(GeneratedLayout layout) =>
        Read(HaproxyFiles.Lines([layout.ServicesFile])).Servers;

    /// <returns>The servers in their order, and all other lines.</returns>
    public static (List<ServerDefinition> Servers, List<string> Others) Read(IEnumerable<string> lines)
    {
        var (servers, others) = (new List<ServerDefinition>(), new List<string>());
        var (roles, positional) = (new HashSet<string>(), new HashSet<string>());
        (string? Name, string[] Defaults) backend = (null, []);
        foreach (var line in lines)
        {
            var words = line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            if (words is ["server", var name, var address, .. var options] && backend.Name is not null
                && Of(new(backend.Name, name), address, [.. backend.Defaults, .. options]) is { } server)
            {
                servers.Add(server);
                continue;
            }

            others.Add(line);
            if (words is [var keyword, ..] && HaproxyFileSearch.Sections.Contains(keyword))
                backend = (words is ["backend", var proxy, ..] ? proxy : null, []);
            if (backend.Name is null) continue;
            var rule = line.Trim();
            if (words is ["default-server", .. var defaults]) backend.Defaults = [.. backend.Defaults, .. defaults];
            else if (rule is ServiceRenderer.RoleMark) roles.Add(backend.Name);
            else if (Positional.Any(word => rule.StartsWith(word, StringComparison.Ordinal)))
                positional.Add(backend.Name);
            // A file that 0.4.0 has left on the disk has no mark.
            else if (backend.Name.EndsWith(ProxyNames.PortCheckSuffix, StringComparison.Ordinal))
                roles.Add(backend.Name[..^ProxyNames.PortCheckSuffix.Length]);
        }

        return (servers.ConvertAll(server => server with
        {
            HasRole = server.IsChecked && roles.Contains(server.Key.Backend),
            IsPositional = positional.Contains(server.Key.Backend),
        }), others);
    }

    // A raw line may have an address that the renderer never writes. That server is like one of the user's files.
    private static ServerDefinition? Of(ServerKey key, string address, string[] options)
    {
        var endpoint = !address.EndsWith(":+0", StringComparison.Ordinal) ? HostPort.TryParse(address)
            : HostPort.TryParse($"{address[..^2]}1") is { } host ? host with { Port = 0 } : null;
        var weight = Array.LastIndexOf(options, "weight") is >= 0 and var last
            ? Unsigned.Parse<int>(options.ElementAtOrDefault(last + 1)) : 1;
        if (endpoint is null || weight is null) return null;
        var others = options.Where((word, at) => word != "weight" && options.ElementAtOrDefault(at - 1) != "weight");
        return new(key, endpoint, string.Join(' ', others.Prepend(address)), weight.Value)
        {
            IsChecked = options.Contains("check") && !options.Contains("no-check"),
            IsBackup = options.Contains("backup"),
        };
    }
}
