using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>
/// Reports to the engine which virtual IPs receive client traffic while the cluster may be partitioned. At other times
/// it has no socket open, so packets do not pass its filter.
/// </summary>
internal sealed class ClientTrafficWatch : IDisposable
{
    private readonly Func<IEnumerable<(string Resource, IPAddress Address)>> watched;
    private readonly Func<ClusterInput, bool> post;
    private readonly Action<string> warn;
    private readonly ManualResetEvent closed = new(initialState: false);
    private readonly ManualResetEvent isPartitioned = new(initialState: false);
    private readonly Thread thread;
    private readonly List<TrafficSocket> sockets = [];
    private List<(string Resource, IPAddress Address)> addresses = [];
    private bool hasWarned;

    /// <summary>Starts its thread, in the network namespace of the calling thread.</summary>
    /// <param name="watched">The virtual IPs to observe; none while the cluster is whole.</param>
    public ClientTrafficWatch(Func<IEnumerable<(string Resource, IPAddress Address)>> watched,
        Func<ClusterInput, bool> post, Action<string> warn)
    {
        (this.watched, this.post, this.warn) = (watched, post, warn);
        thread = BackgroundThread.Start("client traffic", Work);
    }

    /// <summary>The thread sleeps while the cluster is whole.</summary>
    public void Observe(bool mayBePartitioned) => _ = mayBePartitioned ? isPartitioned.Set() : isPartitioned.Reset();

    public void Dispose()
    {
        closed.Set();
        thread.Join();
        isPartitioned.Dispose();
        closed.Dispose();
    }

    private void Work()
    {
        do
        {
            if (sockets.Count > 0) Report();
            var wanted = watched().ToList();
            if (!wanted.SequenceEqual(addresses)) Open(wanted);
        }
        while (AwaitTurn());

        Close();
    }

    // A partition's first sample starts without a delay.
    private bool AwaitTurn() => sockets.Count == 0 && !isPartitioned.WaitOne(0)
        ? WaitHandle.WaitAny([closed, isPartitioned]) != 0 : !closed.WaitOne(ClientTrafficSeen.Interval);

    private void Report()
    {
        var destinations = new HashSet<UInt128>();
        foreach (var socket in sockets) socket.Read(destinations);
        // A full queue costs one sample.
        _ = post(new ClientTrafficSeen([.. addresses
            .Where(vip => destinations.Contains(RawSocketAddress.AddressOf(vip.Address)))
            .Select(static vip => vip.Resource)]));
    }

    private void Open(List<(string Resource, IPAddress Address)> wanted)
    {
        Close();
        try
        {
            foreach (var family in wanted.GroupBy(
                static vip => vip.Address.AddressFamily, static vip => RawSocketAddress.AddressOf(vip.Address)))
                sockets.Add(new TrafficSocket(family.Key == AddressFamily.InterNetworkV6, [.. family]));
            (addresses, hasWarned) = (wanted, false);
        }
        catch (NetlinkException refused)
        {
            // The next interval retries.
            Close();
            if (!hasWarned)
                warn($"{refused.Message}; after a partition, groups may move off the node that clients are using");
            hasWarned = true;
        }
    }

    private void Close()
    {
        foreach (var socket in sockets) socket.Dispose();
        sockets.Clear();
        addresses = [];
    }
}
