using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>A node of the simulation. Its disk can fill up, and it can lose power before any write.</summary>
internal sealed class SimulatedMachine : IStoreDisk
{
    private readonly Dictionary<(string Folder, string Name), byte[]> _records = [];
    private readonly List<string> _unflushed = [];

    public SimulatedMachine(string name)
    {
        Name = name;
        Service = new FakeService(name, ReadBlob, AddBlob) { Changing = BeforeWrite };
    }

    public string Name { get; }

    public FakeService Service { get; }

    public Dictionary<string, byte[]> Blobs { get; } = [];

    public Dictionary<string, string> Preserved { get; } = [];

    /// <summary>The running agent; null while the machine is off.</summary>
    public RolloutNode? Agent { get; set; }

    public ClusterConditions Conditions { get; set; } = ClusterConditions.Unknown;

    public MonotonicTime NextStep { get; set; }

    /// <summary>The side of a partition.</summary>
    public int Side { get; set; }

    public bool IsFull { get; set; }

    public int WritesUntilPowerLoss { get; set; } = int.MaxValue;

    public SetOverview Set => Agent!.Overview[FakeService.Set];

    public string PreservedDirectory => "/preserved";

    public void PowerOff()
    {
        foreach (var hash in _unflushed) Blobs.Remove(hash);
        _unflushed.Clear();
        (Agent, Conditions, WritesUntilPowerLoss) = (null, ClusterConditions.Unknown, int.MaxValue);
    }

    public void Wipe()
    {
        Blobs.Clear();
        _records.Clear();
        Service.Files.Clear();
    }

    public void CopyDiskOf(SimulatedMachine other)
    {
        foreach (var (hash, content) in other.Blobs) Blobs[hash] = content;
        foreach (var (key, content) in other._records) _records[key] = content;
        foreach (var (path, text) in other.Service.Files) Service.Files[path] = text;
    }

    public string AddBlob(byte[] content)
    {
        if (IsFull || Agent is null) throw new IOException("no space left on device");
        var hash = BlobStore.HashOf(content);
        if (Blobs.TryAdd(hash, content)) _unflushed.Add(hash);
        return hash;
    }

    public bool HasBlob(string hash) => Blobs.ContainsKey(hash);

    public byte[] ReadBlob(string hash) => Blobs.GetValueOrDefault(hash) ?? throw new FileNotFoundException(hash);

    public void PruneBlobs(IReadOnlySet<string> keep)
    {
        foreach (var hash in Blobs.Keys.Except(keep).ToList()) Blobs.Remove(hash);
    }

    public void ExpireBlob(string hash)
    {
        // No blob counts as recent here.
    }

    public IEnumerable<string> ListRecords(string folder) =>
        [.. _records.Keys.Where(key => key.Folder == folder).Select(static key => key.Name)];

    public byte[]? ReadRecord(string folder, string name) => _records.GetValueOrDefault((folder, name));

    public void WriteRecord(string folder, string name, byte[] content)
    {
        BeforeWrite();
        _unflushed.Clear();
        _records[(folder, name)] = content;
    }

    public bool Exists(string path) => Service.Files.ContainsKey(path);

    public void Preserve(string path) => Preserved[path] = Service.Files[path];

    private void BeforeWrite()
    {
        if (WritesUntilPowerLoss-- == 0) PowerOff();
        if (IsFull || Agent is null) throw new IOException("no space left on device");
    }
}
