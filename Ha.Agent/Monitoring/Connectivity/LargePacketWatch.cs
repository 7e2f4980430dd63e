using Ha.Agent.Checks;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>Pings the gateway with packets of full size, because heartbeats and all other probes are small.</summary>
internal sealed class LargePacketWatch : IDisposable
{
    /// <summary>A gateway need not accept the jumbo frames of its network.</summary>
    private const int MaxBytes = 1500;

    private const int MaxDatagrams = 64;

    private readonly RouteSocket routes = new();
    private readonly CleanupDetector cleanups = new();
    private readonly byte[] buffer = new byte[MaxBytes];
    private LargePings pings = new();
    private Attempt? attempt;
    private IPAddress? target;
    private volatile ServiceFinding? finding;

    /// <summary>May be read on any thread.</summary>
    public ServiceFinding? Finding => finding;

    /// <summary>Reads the replies to the last call's pings, and sends those that are due.</summary>
    public void Step(ClusterSnapshot cluster, IPAddress? gateway)
    {
        try
        {
            if (attempt is { } ended) Finish(ended, cluster.Node);
            if (cleanups.HasNew(cluster) || !Equals(gateway, target)) (pings, target, finding) = (new(), gateway, null);
            if (gateway is not null && pings.TakeRequests(LoopClocks.Monotonic)) Start(gateway);
        }
        catch (Exception error) when (error is SocketException or NetlinkException)
        {
            Close(); // a ping that could not run has not failed
        }
    }

    public void Dispose()
    {
        Close();
        routes.Dispose();
    }

    private void Start(IPAddress gateway)
    {
        if (routes.FindRoute(gateway) is not { } route
            || routes.FindInterface(route.InterfaceIndex) is not { } link) return;
        var (isV4, bytes) = (gateway.AddressFamily == AddressFamily.InterNetwork, Math.Min(link.Mtu, MaxBytes));
        attempt = new(new(gateway.AddressFamily, SocketType.Raw, isV4 ? ProtocolType.Icmp : ProtocolType.IcmpV6),
            isV4, bytes, PingCheck.Request(isV4, bytes - (isV4 ? 20 : 40)), PingCheck.Request(isV4));
        attempt.Socket.Blocking = false;
        // A gateway that limits its rate then drops the small ping first.
        attempt.Socket.SendTo(attempt.Large, new IPEndPoint(gateway, 0));
        attempt.Socket.SendTo(attempt.Small, new IPEndPoint(gateway, 0));
    }

    private void Finish(Attempt ended, string node)
    {
        var (large, small) = (false, false);
        for (var count = 0; count < MaxDatagrams && ended.Socket.Available > 0; count++)
        {
            var reply = buffer.AsSpan(0, ended.Socket.Receive(buffer, SocketFlags.None, out _));
            large |= PingCheck.Evaluate(reply, ended.Large, ended.IsV4) is { IsGood: true };
            small |= PingCheck.Evaluate(reply, ended.Small, ended.IsV4) is { IsGood: true };
        }

        Close();
        pings.Note(large, small);
        finding = !pings.AreLost ? null : finding ?? new(node, node, ServiceFinding.LargePacketsLost,
            HostMessages.HostLosesLargePackets(node, $"{target}", ended.Bytes).Text,
            HostMessages.HostCheckPathMtu(node).Text) { IsUrgent = true };
    }

    private void Close()
    {
        attempt?.Socket.Dispose();
        attempt = null;
    }

    private sealed record Attempt(Socket Socket, bool IsV4, int Bytes, byte[] Large, byte[] Small);
}
