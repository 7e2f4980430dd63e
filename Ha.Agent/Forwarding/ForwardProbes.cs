using Ha.Agent.Linux.Sockets;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>Probes the peers' forward chains, and reads from counters what this node's does with their probes.
/// </summary>
internal sealed class ForwardProbes
{
    /// <summary>A peer without rules tracks a probe, and translates no other from that port for 30 s.</summary>
    private const int SourcePorts = 64;

    private Dictionary<string, Tally> tallies = [];
    private ILookup<string, Tally> byService = Array.Empty<Tally>().ToLookup(static _ => "");
    private int turn;

    /// <summary>The first probe that this node drops; null if there is none, or if no peer sends any.</summary>
    public ForwardProbe? Dropped { get; private set; }

    /// <summary>Whether all probes of a service pass; null if that is unknown.</summary>
    public bool? Pass(string service) => byService[service].Any(static tally => tally.IsDropped) ? false
        : byService[service].All(static tally => tally.HasPassed) ? true : null;

    /// <param name="peersOf">The peers' own addresses on the link of a virtual IP.</param>
    public void Send(List<ForwardProbe> probes, Func<IPAddress, IEnumerable<IPAddress>> peersOf)
    {
        turn = (turn + 1) % SourcePorts;
        foreach (var probe in probes.DistinctBy(static probe => probe.Id))
        {
            foreach (var peer in peersOf(IPAddress.Parse(probe.Address))) Send(peer, probe.Protocol == "udp");
        }
    }

    public void Read(
        List<ForwardProbe> probes, Dictionary<string, (long Packets, long Bytes)> counters, MonotonicTime now)
    {
        tallies = probes.DistinctBy(static probe => probe.Id).ToDictionary(static probe => probe.Id, probe =>
        {
            var read = new Tally(counters.GetValueOrDefault(probe.ArrivedCounter).Packets,
                counters.GetValueOrDefault(probe.PassedCounter).Packets, Misses: 0, now);
            return !tallies.TryGetValue(probe.Id, out var last) ? read
                : read.Passed > last.Passed ? read with { HasPassed = true }
                : read.Arrived > last.Arrived ? read with { Misses = last.Misses + 1, HasPassed = last.HasPassed }
                : now - last.At < ForwardingFindings.Memory ? last with { Arrived = read.Arrived, Passed = read.Passed }
                : read;
        });
        Dropped = probes.Find(probe => tallies[probe.Id].IsDropped);
        byService = probes.ToLookup(static probe => probe.Service, probe => tallies[probe.Id]);
    }

    private void Send(IPAddress peer, bool isUdp)
    {
        var to = new IPEndPoint(peer, ForwardProbe.Port);
        try
        {
            using var probe = !isUdp ? ProbeSocket.Tcp(to, TimeSpan.Zero)
                : new(to.AddressFamily, SocketType.Dgram, ProtocolType.Udp, TimeSpan.Zero);
            probe.Socket.Ttl = ForwardProbe.Ttl;
            var any = to.AddressFamily == AddressFamily.InterNetwork ? IPAddress.Any : IPAddress.IPv6Any;
            probe.Socket.Bind(new IPEndPoint(any, ForwardProbe.Port + 1 + turn));
            if (isUdp) probe.SendTo([], to);
            else probe.BeginConnect(to);
        }
        catch (SocketException)
        {
            // The peer judges only the probes that arrive.
        }
    }

    /// <param name="Misses">The consecutive readings in which probes have arrived, and none has passed.</param>
    /// <param name="At">The time of the last probe.</param>
    private readonly record struct Tally(long Arrived, long Passed, long Misses, MonotonicTime At)
    {
        public bool HasPassed { get; init; }

        public bool IsDropped => Misses >= ForwardingFindings.MinDropped;
    }
}
