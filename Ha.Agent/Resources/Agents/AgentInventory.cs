using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Model;

namespace Ha.Agent.Resources.Agents;

/// <summary>Caches the meta-data of each OCF agent until its file changes.</summary>
internal sealed class AgentInventory(ScriptEnvironment environment, ControlGroup? groups)
{
    private const int MaxMetaDataBytes = 512 * 1024;
    private const string Remedy = "repair or reinstall the agent, or correct the type";

    // Many agents are slow: they start interpreters and query tools for defaults.
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly ConcurrentDictionary<string, Known> known = new(StringComparer.Ordinal);

    /// <summary>All installed agents, as <c>ocf:PROVIDER:TYPE</c>, in order.</summary>
    public ImmutableArray<string> Types => [.. OcfAgents.All(environment.OcfRoot).Select(static agent => agent.Type)];

    /// <summary>Runs the agent on a cache miss; do not call on the loop thread.</summary>
    /// <returns>The meta-data, or the reason why there is none.</returns>
    public AgentMetaDataReading Read(string provider, string type)
    {
        var (metaData, problem) = Load(provider, type);
        return new(metaData, problem?.Text);
    }

    /// <summary>As <see cref="Read"/>, with the problem and its remedy apart. Exactly one of the two is null.</summary>
    public (AgentMetaData? MetaData, Diagnosis? Problem) Load(string provider, string type)
    {
        if (OcfAgents.Locate(environment.OcfRoot, provider, type) is not { } path)
        {
            var wanted = new ResourceDefinition { Id = type, Class = "ocf", Provider = provider, Type = type };
            return (null, OcfAgents.Diagnose(environment.OcfRoot, wanted));
        }

        // 1601 for a file that is gone by now: Query then reports that it cannot be executed.
        var changed = File.GetLastWriteTimeUtc(path);
        if (known.TryGetValue(path, out var cached) && cached.Changed == changed) return (cached.MetaData, null);
        var reading = Query(path, provider, type);
        // Failures are not cached because they may be transient.
        if (reading.MetaData is not null) known[path] = new Known(changed, reading.MetaData);
        return reading;
    }

    private (AgentMetaData? MetaData, Diagnosis? Problem) Query(string path, string provider, string type)
    {
        if (ProgramFile.DiagnosePermissions(path) is { } unsafePermissions) return (null, unsafePermissions);
        using var scope = new OperationScope(groups);
        string[] variables =
        [
            .. environment.OcfVariables, scope.Entry, "OCF_RA_VERSION_MAJOR=1", "OCF_RA_VERSION_MINOR=1",
            $"OCF_RESOURCE_INSTANCE={type}", $"OCF_RESOURCE_TYPE={type}", $"OCF_RESOURCE_PROVIDER={provider}",
        ];
        var errno = ChildProcess.Start(
            path, ["meta-data"], variables, out var child, scope, new OutputExcerpt(MaxMetaDataBytes));
        if (child is null) return (null, new($"{path} cannot be executed ({Errno.Text(errno)})", Remedy));
        using (child)
        {
            var exit = child.Wait(Limit);
            if (exit is not { End: ChildEnd.Exited, Code: 0 })
                return (null, new($"{path} meta-data failed ({exit.End}, {exit.Code})", Remedy));
            var reading = AgentMetaDataReader.Read(exit.Output);
            return reading.Problem is { } problem
                ? (null, new($"{path} meta-data printed invalid output ({problem})", Remedy))
                : (reading.MetaData, null);
        }
    }

    private sealed record Known(DateTime Changed, AgentMetaData MetaData);
}
