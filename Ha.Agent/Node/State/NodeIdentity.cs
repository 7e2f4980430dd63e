using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Node.State;

/// <summary>
/// The node's UUID and generation, available even if the disk fails. The caller must persist them with <see
/// cref="Persist"/>, and wait for <see cref="Pause"/> before sending.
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

    public uint Generation { get; }

    /// <summary>Stable across restarts.</summary>
    public Guid Uuid { get; }

    /// <summary>The delay before the first packet.</summary>
    public TimeSpan Pause { get; }

    public IReadOnlyList<string?> Warnings { get; }

    /// <summary>Differs between nodes and generations.</summary>
    public ulong Seed =>
        BitConverter.ToUInt64(Uuid.ToByteArray(), 8) ^ BitConverter.ToUInt64(Uuid.ToByteArray()) ^ Generation;

    /// <summary>Queues the writes to the state directory.</summary>
    public void Persist(BackgroundFileWriter files)
    {
        foreach (var (name, content) in unwritten) files.Write(name, content);
    }
}
