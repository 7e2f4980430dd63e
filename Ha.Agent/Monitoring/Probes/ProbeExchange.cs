using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Shares probe results between the members, and converts their times. Belongs to one thread.</summary>
internal sealed class ProbeExchange
{
    /// <summary>A smaller clock difference is indistinguishable from message delay.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromMilliseconds(250);

    private readonly SharedList<ServiceProbe> probes;
    private readonly Dictionary<string, TimeSpan> offsets = new(StringComparer.Ordinal);
    private TimeSpan wallOffset;

    /// <param name="clock">The clock of this node's results.</param>
    /// <param name="post">Passes a message to the engine.</param>
    public ProbeExchange(Func<DateTimeOffset> clock, Func<ClusterInput, bool> post)
    {
        MonotonicTime Now() => new(clock().UtcTicks / TimeSpan.TicksPerMicrosecond);
        probes = new(PeerTopics.ServiceProbes, ServiceJson.Default.ImmutableArrayServiceProbe,
            static probe => probe.From, message => post(WithTime((SendSideMessage)message, clock())), ProbeTarget.Max)
        {
            Clock = Now,
        };
    }

    public ImmutableArray<ServiceProbe> Own => probes.Own;

    /// <summary>Stores a peer's results. Ignores other topics and invalid messages.</summary>
    public void Receive(SideMessageReceived message, DateTimeOffset receivedAt)
    {
        if (!probes.Takes(message)) return;
        try
        {
            if (JsonSerializer.Deserialize(message.Text, ServiceJson.Default.ProbeMessage)
                is not { Probes.ValueKind: JsonValueKind.Array } body) return;
            offsets[message.Peer] = Settle(offsets.GetValueOrDefault(message.Peer), receivedAt - body.SentAt);
            probes.Receive(new SideMessageReceived(message.Peer, message.Topic, body.Probes.GetRawText()));
        }
        catch (JsonException)
        {
            // The format of an unknown version.
        }
    }

    /// <summary>Stores this node's results, and sends them if they have changed.</summary>
    public void Publish(ClusterSnapshot cluster, IEnumerable<ServiceProbe> results) => probes.Publish(cluster, results);

    /// <summary>The results of the other members, by the clock of this node's results.</summary>
    public IEnumerable<ServiceProbe> OfPeers(ClusterSnapshot cluster) => probes.All(cluster)
        .Where(probe => probe.From != cluster.Node)
        .Select(probe => Shift(probe, offsets.GetValueOrDefault(probe.From)));

    /// <summary>The results of all members, by the wall clock.</summary>
    /// <param name="wallClockLead">The wall clock minus the clock of this node's results.</param>
    public ImmutableArray<ServiceProbe> All(ClusterSnapshot cluster, TimeSpan wallClockLead)
    {
        wallOffset = Settle(wallOffset, wallClockLead);
        return ImmutableArray.CreateRange(
            probes.All(cluster), probe => Shift(probe, offsets.GetValueOrDefault(probe.From) + wallOffset));
    }

    /// <summary>The worst result that affects clients, for each group and probing member.</summary>
    public ImmutableArray<ClientLook> Results(ClusterSnapshot cluster)
    {
        var all = probes.All(cluster).Where(probe => !probe.IsStandby && cluster.Groups.Any(group =>
                group.Id == probe.Group && group is { State: GroupState.Active, ActiveOn: [var on] } && on == probe.On))
            .ToLookup(static probe => probe.From == probe.On);
        // The holder sends the requests for all nodes.
        ServiceProbe? FailedRequest(string group) =>
            all[true].FirstOrDefault(own => own.Group == group && (own.IsSilent || own.IsGatewayError));
        return
        [
            .. from ports in all[false].GroupBy(static probe => (probe.From, probe.Group))
               let worst = ports.FirstOrDefault(ProbeResults.IsFailure) ?? FailedRequest(ports.Key.Group)
                   ?? ports.MinBy(static probe => probe.IsNeverReached)!
               select new ClientLook(ports.Key.From, worst.Group, worst.On!, worst.Problem)
               {
                   IsCutOff = worst.IsNeverReached,
               },
        ];
    }

    private static SendSideMessage WithTime(SendSideMessage message, DateTimeOffset now)
    {
        using var list = JsonDocument.Parse(message.Text);
        return new SendSideMessage(message.Peer, message.Topic,
            JsonSerializer.Serialize(new ProbeMessage(now, list.RootElement), ServiceJson.Default.ProbeMessage));
    }

    // Without the tolerance, every message would move all times a little and cause a new snapshot.
    private static TimeSpan Settle(TimeSpan known, TimeSpan measured) =>
        (measured - known).Duration() > Tolerance ? measured : known;

    private static ServiceProbe Shift(ServiceProbe probe, TimeSpan offset) => offset == TimeSpan.Zero ? probe
        : probe with { Since = Shift(probe.Since, offset), ProbedAt = Shift(probe.ProbedAt, offset) };

    private static DateTimeOffset Shift(DateTimeOffset time, TimeSpan offset) =>
        new(Math.Clamp(time.UtcTicks + offset.Ticks, 0, DateTimeOffset.MaxValue.UtcTicks), TimeSpan.Zero);
}
