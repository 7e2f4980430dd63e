using Ha.Agent.Linux.Hosting;
using Ha.Core.Primitives;
using Ha.Core.Protocol;

namespace Ha.Agent.Safety.Witness;

/// <summary>
/// The witness: one record for each cluster, in memory, with a compare-and-swap. It neither reads a record nor times
/// its grant. The nodes do that, and wait a whole lease when they find their record lost. It also votes in the lease by
/// majority.
/// </summary>
internal sealed class WitnessRecords(WitnessDirectory directory, Action<string> log)
{
    /// <summary>For each cluster. A pair sends about five requests a second, and up to 40 in a switchover.</summary>
    public const int MaxPerSecond = 100;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(1);

    private Dictionary<Guid, ServedCluster?> clusters = [];
    private MonotonicTime nextScan, nextReport;
    private long ignored;

    /// <summary>Handles a request, and overwrites it with its response.</summary>
    /// <returns>Whether there is a response. A sender without the key gets none.</returns>
    public bool Handle(Span<byte> datagram, MonotonicTime now)
    {
        if (now >= nextScan) Scan(now);
        var packet = new WitnessPacket(datagram);
        if (datagram.Length != WitnessPacket.Length || clusters.GetValueOrDefault(packet.Cluster) is not { } cluster
            || !packet.IsSignedWith(cluster.SigningKey)) return Ignore(now);
        if (packet.Verb == WitnessVerb.Vote && cluster.Code is null) return Vote(cluster, packet, now);
        if (!cluster.Budget.Admits(packet.Nonce, packet.Revision == cluster.Revision, now)) return Ignore(now);
        if (cluster.Code is { } code)
        {
            if (packet.Verb == WitnessVerb.Activate) Activate(code, cluster.Credential, packet.Value.ToArray());
            return false;
        }

        if (packet.Verb is not (WitnessVerb.Read or WitnessVerb.Write)) return Ignore(now);
        if (packet.Verb == WitnessVerb.Write && packet.Revision == cluster.Revision)
            (cluster.Revision, cluster.Value) = (Guid.NewGuid(), packet.Value.ToArray());
        packet.Seal(WitnessVerb.Response, cluster.Revision, cluster.Value, cluster.SigningKey);
        return true;
    }

    /// <summary>Adopts the changes of <c>witness join</c> and <c>witness remove</c>, and keeps the records.</summary>
    public void Scan(MonotonicTime now)
    {
        nextScan = now + Second;
        if (FileErrors.OrDefault(directory.Clusters) is not { } present) return;
        clusters = present.ToDictionary(static id => id, id => clusters.GetValueOrDefault(id) ?? Load(id));
    }

    // The voter ignores replays by their serial numbers, so votes need no budget, and use none of the grant's.
    private static bool Vote(ServedCluster cluster, WitnessPacket packet, MonotonicTime now)
    {
        cluster.Voter ??= new(now);
        if (LeaseMessage.Read(packet.Value) is not { } request
            || cluster.Voter.Vote(request, cluster.Context, now) is not { } vote) return false;
        Span<byte> value = stackalloc byte[LeaseMessage.Length];
        vote.Write(value);
        packet.Seal(WitnessVerb.Response, Guid.Empty, value, cluster.SigningKey);
        return true;
    }

    private ServedCluster? Load(Guid id)
    {
        var cluster = directory.Read(id) switch
        {
            { Key: { } key } active => new ServedCluster(active, key),
            { Code: { } text } invited when TypedCode.Read(text) is { } typed && new WitnessCode(typed) is var code =>
                new ServedCluster(invited, code.SigningKey) { Code = code },
            _ => null,
        };
        if (cluster is null && !clusters.ContainsKey(id))
            log($"{directory.FileOf(id)} is unreadable or damaged. Run 'ha-agent witness add' on its cluster again.");
        return cluster;
    }

    private void Activate(WitnessCode code, WitnessCredential invited, byte[] wrapped)
    {
        if (code.Unwrap(wrapped) is not { } key) return;
        var active = invited with { Code = null, Key = key };
        if (FileErrors.Catch(() => directory.Write(code.Cluster, active)) is { } error)
        {
            log($"The key of cluster {active.Name} cannot be stored: {error.Message}");
            return;
        }

        clusters[code.Cluster] = new(active, key);
        log($"Cluster {active.Name} uses this witness.");
    }

    private bool Ignore(MonotonicTime now)
    {
        ignored++;
        if (now < nextReport) return false;
        log($"Ignored requests: {ignored}. Their cluster has not joined, or has exceeded the rate limit.");
        (ignored, nextReport) = (0, now + ReportInterval);
        return false;
    }

    private sealed class ServedCluster(WitnessCredential credential, byte[] signingKey)
    {
        public RequestBudget Budget { get; } = new();

        public WitnessCredential Credential => credential;

        public byte[] SigningKey => signingKey;

        /// <summary>Null once the witness has the key.</summary>
        public WitnessCode? Code { get; init; }

        /// <summary>Random, also for a missing record, so a write from before a restart has no effect.</summary>
        public Guid Revision { get; set; } = Guid.NewGuid();

        public byte[] Value { get; set; } = [];

        public LeaseVoter? Voter { get; set; }

        /// <inheritdoc cref="LeaseMessage.Context"/>
        public ulong Context { get; } = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
    }
}
