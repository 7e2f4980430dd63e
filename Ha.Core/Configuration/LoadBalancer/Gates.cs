namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Gives each backend a gate: an empty list of addresses whose requests it turns away. After a reload, the agent fills
/// it in the old workers, which would serve their connections by the earlier rules.
/// </summary>
public sealed class Gates
{
    /// <summary>The generated file that records whom each backend admits, as JSON lines.</summary>
    public const string FileName = "admission.jsonl";

    /// <summary>HAProxy numbers the other lists from zero.</summary>
    private const int FirstId = 1_000_000_000;

    private readonly HashSet<int> taken = [];
    private readonly StringBuilder paths = new();

    // A stopping worker closes the connection after its response, so the client repeats the request to the current one.
    // The prefix keeps a path that begins with two slashes from naming a host.
    internal static string Rule(int gate, ServiceMode? mode) => (mode is null or ServiceMode.Http
        ? "http-request redirect code 307 prefix /." : "tcp-request content reject") + $" if {{ src -u {gate} }}";

    /// <returns>The id of its gate, which stays the same in later workers; null for a forwarded service.</returns>
    internal int? Add(ServiceBackend backend)
    {
        var id = FirstId + (int)(Convert.ToInt64(ProxyNames.Digest(backend.Name), 16) % FirstId);
        while (!taken.Add(id)) id++;
        int? gate = backend.Owner.Mode == ServiceMode.Forward ? null : id;
        foreach (var prefix in backend.Prefixes)
        {
            paths.Append(JsonSerializer.Serialize(GatedPath.Of(backend, prefix, gate), GateJson.Default.GatedPath))
                .Append('\n');
        }

        return gate;
    }

    internal void Write(HaproxyWriter output)
    {
        if (paths.Length > 0) output.AddFile(FileName, paths.ToString());
    }
}
