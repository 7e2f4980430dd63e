using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Witness;
using Ha.Core.Configuration;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>Sends a request to the witness until it responds. For use only in the <see cref="ArbiterClient"/> process.
/// </summary>
/// <param name="activates">Whether the witness may know only the code, and still need the key.</param>
internal sealed class WitnessClient(HostPort address, byte[] key, bool activates) : IDisposable
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LookupInterval = TimeSpan.FromSeconds(10);

    private readonly WitnessCode code = new(WitnessSetup.CodeOf(key));
    private readonly byte[] request = new byte[WitnessPacket.Length];
    private readonly byte[] response = new byte[WitnessPacket.Length];
    private IPAddress[] addresses = address.IsName ? [] : [IPAddress.Parse(address.Host)];
    private Task<IPAddress[]>? lookup;
    private MonotonicTime nextLookup;
    private uint failures;
    private Socket? socket;

    /// <returns>The record that the witness has after the request; empty if it has none.</returns>
    /// <exception cref="ArbiterException">The witness did not respond.</exception>
    public (Guid Revision, byte[] Value) Exchange(WitnessVerb verb, Guid revision, byte[] value, MonotonicTime until)
    {
        var nonce = Guid.NewGuid();
        new WitnessPacket(request) { Cluster = code.Cluster, Nonce = nonce }.Seal(verb, revision, value, key);
        try
        {
            socket ??= Connect(until);
            while (LoopClocks.Monotonic < until)
            {
                socket.Send(request);
                if (Receive(socket, nonce, MonotonicTime.Min(until, LoopClocks.Monotonic + RetryInterval)))
                    return (new WitnessPacket(response).Revision, new WitnessPacket(response).Value.ToArray());
                if (activates) socket.Send(Activation());
            }

            throw Fail("no response in time; a firewall may block the UDP port, the witness may not have joined this "
                + "cluster, or it is too slow for its `lease`");
        }
        catch (SocketException error)
        {
            throw Fail(error.SocketErrorCode == SocketError.ConnectionRefused
                ? "the UDP port is closed; ha-witness is not running, or a firewall rejects it" : error.Message);
        }
    }

    public void Dispose() => socket?.Dispose();

    private byte[] Activation()
    {
        var datagram = new byte[WitnessPacket.Length];
        new WitnessPacket(datagram) { Cluster = code.Cluster }
            .Seal(WitnessVerb.Activate, Guid.Empty, code.Wrap(key), code.SigningKey);
        return datagram;
    }

    private bool Receive(Socket from, Guid nonce, MonotonicTime until)
    {
        while (until - LoopClocks.Monotonic is { Ticks: > 0 } left && from.Poll(left, SelectMode.SelectRead))
        {
            // Readable can also mean a datagram with a wrong checksum, which the kernel then discards.
            var length = from.Receive(response, SocketFlags.None, out var error);
            if (error is not (SocketError.Success or SocketError.WouldBlock or SocketError.MessageSize))
                throw new SocketException((int)error);
            var packet = new WitnessPacket(response);
            if (length == WitnessPacket.Length && packet.IsSignedWith(key) && packet.Verb == WitnessVerb.Response
                && packet.Nonce == nonce) return true;
        }

        return false;
    }

    private Socket Connect(MonotonicTime until)
    {
        if (address.IsName) Resolve(until);
        if (addresses.Length == 0) throw Fail("its name does not resolve");
        var target = new IPEndPoint(addresses[failures % addresses.Length], address.Port);
        socket = new Socket(target.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        socket.Connect(target);
        socket.Blocking = false;
        return socket;
    }

    // A name server that fails together with the peer must not cost the grant, so the last addresses stay in use.
    private void Resolve(MonotonicTime until)
    {
        if (lookup is null && (addresses.Length == 0 || LoopClocks.Monotonic >= nextLookup))
            (lookup, nextLookup) = (Dns.GetHostAddressesAsync(address.Host), LoopClocks.Monotonic + LookupInterval);
        if (lookup is null) return;
        if (addresses.Length == 0 && until - LoopClocks.Monotonic is { Ticks: > 0 } left) Task.WaitAny([lookup], left);
        if (!lookup.IsCompleted) return;
        if (lookup is { Exception: null, Result.Length: > 0 }) addresses = lookup.Result;
        lookup = null;
    }

    // The next request gets a new socket, because the route or the witness's address may have changed.
    private ArbiterException Fail(string problem)
    {
        socket?.Dispose();
        socket = null;
        failures++;
        return new($"witness {address}: {problem}");
    }
}
