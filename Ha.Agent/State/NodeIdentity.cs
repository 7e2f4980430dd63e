using Ha.Agent.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.State;

/// <summary>
/// Who this node is in this life of its agent: known before the first packet, whatever its disk does. The caller hands
/// what must be found after a reboot to <see cref="Keep"/>, and waits <see cref="Pause"/> before it sends.
/// </summary>
internal sealed class NodeIdentity
{
    private readonly List<(string Name, byte[] Content)> unwritten = [];

    /// <exception cref="StateException">There is no generation left.</exception>
    public NodeIdentity(AgentPaths paths, string node, HaCf settings)
    {
        var generation = new GenerationFile(paths.StateDirectory, paths.RuntimeDirectory, TimeProvider.System);
        Generation = generation.Begin();
        Pause = generation.Pause;
        var text = GenerationFile.Text(Generation);
        unwritten.Add((GenerationFile.Name, text));
        unwritten.Add((GenerationFile.CopyName, text));
        var uuid = new UuidFile(paths.StateDirectory, paths.RuntimeDirectory);
        Uuid = settings.UuidFromNodeName ? UuidFile.FromNodeName(node) : uuid.ReadOrCreate();
        unwritten.AddRange(uuid.Unwritten);
        Warnings = [generation.Warning, uuid.Warning];
    }

    /// <summary>Number of this life.</summary>
    public uint Generation { get; }

    /// <summary>The node's own, the same in each life.</summary>
    public Guid Uuid { get; }

    /// <summary>So long no packet may leave.</summary>
    public TimeSpan Pause { get; }

    /// <summary>What was wrong with its files, for the log.</summary>
    public IReadOnlyList<string?> Warnings { get; }

    /// <summary>Differs between nodes and lives.</summary>
    public ulong Seed =>
        BitConverter.ToUInt64(Uuid.ToByteArray(), 8) ^ BitConverter.ToUInt64(Uuid.ToByteArray()) ^ Generation;

    /// <summary>Has it written to the state directory as soon as that can be.</summary>
    public void Keep(BackgroundFileWriter files)
    {
        foreach (var (name, content) in unwritten) files.Write(name, content);
    }
}
