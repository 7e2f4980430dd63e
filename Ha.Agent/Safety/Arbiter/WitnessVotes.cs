using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Witness;
using Ha.Core.Configuration;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Core.Protocol;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>
/// Asks the witness for its votes in the lease by majority. The loop sends each request itself, because a vote must
/// arrive within milliseconds, and a thread receives the responses.
/// </summary>
internal sealed class WitnessVotes : IDisposable
{
    private const int MaxAddresses = 4, MaxOpenRequests = 64;

    private static readonly TimeSpan LookupInterval = TimeSpan.FromSeconds(10);

    private readonly Func<ClusterInput, bool> post;
    private readonly OnDemandThread thread;
    private readonly Dictionary<AddressFamily, Socket> sockets = [];
    private readonly byte[] request = new byte[WitnessPacket.Length], response = new byte[WitnessPacket.Length];

    /// <summary>Each request admits one response, so replays cannot fill the loop's queue.</summary>
    private readonly ulong[] open = new ulong[MaxOpenRequests];

    private volatile Settings? settings;
    private volatile Target[] targets = [];
    private (Settings? Of, Task<IPAddress[]>? Running, MonotonicTime NextAt) lookup;

    public WitnessVotes(Func<ClusterInput, bool> post, Action<string> warn) =>
        (this.post, thread) = (post, new("witness votes", Turn, warn));

    public void Configure(ActiveConfiguration configuration)
    {
        // An offer outlives the configuration that permitted it, until its withdrawal is accepted.
        if (configuration is not { Safety: { HasArbiter: true, Witness: { } address } safety }
            || (configuration.EarlyTakeover.Lease is null && settings is null)) return;
        var key = Convert.FromHexString(safety.ArbiterAccess.WitnessKey!);
        if (settings is { } known && known.Address == HostPort.Parse(address) && known.Key.SequenceEqual(key)) return;
        settings = new(HostPort.Parse(address), key, new WitnessCode(WitnessSetup.CodeOf(key)).Cluster);
        thread.Wake();
    }

    /// <summary>Loop: never waits. A request that cannot be sent counts as lost.</summary>
    public unsafe void Send(AskWitness ask)
    {
        if (settings is not { } witness) return;
        if (!thread.IsStarted) thread.Wake();
        Span<byte> value = stackalloc byte[LeaseMessage.Length];
        ask.Request.Write(value);
        new WitnessPacket(request) { Cluster = witness.Cluster }.Seal(WitnessVerb.Vote, Guid.Empty, value, witness.Key);
        Volatile.Write(ref open[ask.Request.Serial % MaxOpenRequests], ask.Request.Serial);
        foreach (var (descriptor, address) in targets)
        {
            fixed (byte* data = request, to = address)
                _ = Libc.SendTo(descriptor, data, WitnessPacket.Length, Libc.MessageDontWait, to, (uint)address.Length);
        }
    }

    public void Dispose()
    {
        thread.Dispose();
        foreach (var socket in sockets.Values) socket.Dispose();
    }

    private TimeSpan Turn()
    {
        var witness = settings!;
        Resolve(witness);
        foreach (var socket in sockets.Values)
        {
            var length = socket.Receive(response, SocketFlags.None, out var error);
            var packet = new WitnessPacket(response);
            if (error == SocketError.Success && length == WitnessPacket.Length && packet.IsSignedWith(witness.Key)
                && packet.Verb == WitnessVerb.Response && LeaseMessage.Read(packet.Value) is { IsResponse: true } vote
                && Interlocked.CompareExchange(ref open[vote.Serial % MaxOpenRequests], 0, vote.Serial) == vote.Serial)
                post(new WitnessVoted(vote));
        }

        return LookupInterval;
    }

    // A name server that fails together with the owner must not cost the vote, so the last addresses stay in use.
    private void Resolve(Settings witness)
    {
        var now = LoopClocks.Monotonic;
        if (lookup.Of != witness || (witness.Address.IsName && lookup.Running is null && now >= lookup.NextAt))
        {
            lookup = (witness, Dns.GetHostAddressesAsync(witness.Address.Host), now + LookupInterval);
            _ = lookup.Running!.ContinueWith(_ => thread.Wake(), TaskScheduler.Default);
        }

        if (lookup.Running is not { IsCompleted: true } done) return;
        lookup.Running = null;
        if (done is not { Exception: null, Result: [_, ..] found }) return;
        var usable = found.Where(static ip => ip.AddressFamily == AddressFamily.InterNetwork || Socket.OSSupportsIPv6);
        targets = [.. usable.Take(MaxAddresses).Select(one => TargetOf(new(one, witness.Address.Port)))];
        thread.Descriptors = [.. sockets.Values.Select(static socket => (int)socket.Handle)];
    }

    // The socket is not connected, so it follows every change of the routes.
    private Target TargetOf(IPEndPoint endPoint)
    {
        if (!sockets.TryGetValue(endPoint.AddressFamily, out var socket))
        {
            sockets[endPoint.AddressFamily] = socket = new(endPoint.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            socket.Blocking = false;
        }

        var address = endPoint.Serialize();
        return new((int)socket.Handle, address.Buffer[..address.Size].ToArray());
    }

    private sealed record Settings(HostPort Address, byte[] Key, Guid Cluster);

    private sealed record Target(int Descriptor, byte[] Address);
}
