using Ha.Agent.Linux.Programs;
using Ha.Core.Model;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>This node's fence agents and their metadata, which is cached until an agent's file changes.</summary>
/// <param name="directories">The search path.</param>
internal sealed class FenceAgents(ImmutableArray<string> directories, DeviceProcess process)
{
    private const int MaxMetaDataBytes = 512 * 1024;
    private const string Packaged = "/usr/sbin";

    /// <summary>Longest time that an agent may take to print its metadata.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    // These programs are named like agents, but are daemons or administration tools.
    private static readonly ImmutableArray<string> Tools =
        ["fence_ack_manual", "fence_check", "fence_legacy", "fence_node", "fence_tool", "fence_virtd"];

    private readonly ConcurrentDictionary<string, Known> known = new(StringComparer.Ordinal);

    /// <summary>The administrator's own agents take precedence over Debian's.</summary>
    public static FenceAgents Of(string configurationDirectory, DeviceProcess process) =>
        new([Path.Combine(configurationDirectory, "fence.d"), Packaged], process);

    public ImmutableArray<string> List() =>
    [
        .. directories.Where(Directory.Exists)
            .SelectMany(static directory => Directory.EnumerateFiles(directory, "fence_?*"))
            .Select(static path => Path.GetFileName(path))
            .Where(static name => name.All(static c => c is '_' or (>= 'a' and <= 'z') or (>= '0' and <= '9')))
            .Except(Tools, StringComparer.Ordinal).Order(StringComparer.Ordinal),
    ];

    /// <summary>Returns null and sets <c>problem</c> if the agent is not installed.</summary>
    public string? Locate(string agent, out string problem)
    {
        problem = "";
        foreach (var directory in directories)
        {
            var path = Path.Combine(directory, agent);
            if (!File.Exists(path)) continue;
            if (ProgramFile.Check(path) is not { } refusal) return path;
            problem = refusal.Output.TrimEnd('.');
            return null;
        }

        problem = $"fence agent {agent} is not installed on this node: install the package fence-agents, or correct "
            + "the name";
        return null;
    }

    /// <summary>Runs the agent unless its metadata is cached.</summary>
    public AgentMetaDataReading Read(string agent) => Read(agent, Limit, out _);

    /// <summary>The actions that an agent supports; runs it when its metadata is not known yet.</summary>
    /// <param name="limit">How long the agent may take to print its metadata.</param>
    public FenceAbilities AbilitiesOf(string agent, IReadOnlyDictionary<string, string> parameters, TimeSpan limit)
    {
        var metaData = Read(agent, limit < Limit ? limit : Limit, out var hasNone).MetaData;
        var abilities = FenceAbilities.OfAgent(agent, metaData, parameters);
        // Metadata that could not be read may be that of a fabric agent, whose `on` lifts the fence.
        return metaData is null && !hasNone ? abilities with { CanSwitchOn = false } : abilities;
    }

    /// <summary>Cached metadata only, because fencing must not wait for it.</summary>
    public AgentMetaData? Recall(string agent) => known.GetValueOrDefault(agent)?.MetaData;

    // Only an administrator's own agent may have no metadata.
    private AgentMetaDataReading Read(string agent, TimeSpan limit, out bool hasNone)
    {
        hasNone = false;
        if (Locate(agent, out var problem) is not { } path) return new(null, problem);
        var changed = File.GetLastWriteTimeUtc(path);
        if (known.TryGetValue(agent, out var cached) && cached.Changed == changed) return new(cached.MetaData, null);
        var end = process.Run(path, ["-o", "metadata"], "", limit, new OutputExcerpt(MaxMetaDataBytes));
        if (end.Failure is { } failure) return new(null, failure.Output);
        var reading = AgentMetaDataReader.Read(end.Output);
        if (reading.MetaData is null)
        {
            hasNone = Path.GetDirectoryName(path) != Packaged
                && !end.Output.Contains("<resource-agent", StringComparison.Ordinal);
            return new(null,
                $"{path} -o metadata exited with {end.Code} and printed invalid metadata: {reading.Problem}");
        }

        known[agent] = new Known(changed, reading.MetaData);
        return reading;
    }

    private sealed record Known(DateTime Changed, AgentMetaData MetaData);
}
