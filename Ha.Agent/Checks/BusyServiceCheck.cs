using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>
/// Ignores a network check that times out on this node while its HAProxy is overloaded: neither a failover nor a
/// restart would remove the load (docs/concepts/haproxy.md, "Overload").
/// </summary>
/// <param name="findBusy">Why an HAProxy of this node may not answer in time; null when it should.</param>
internal sealed class BusyServiceCheck(ICheckKind inner, Func<string?> findBusy) : ICheckKind
{
    public CheckFinding Probe(CheckAttempt attempt)
    {
        CheckFinding found;
        try
        {
            found = inner.Probe(attempt);
        }
        catch (TimeoutException)
        {
            found = attempt.TimedOut;
        }

        if (!found.IsTimeout || !IsOfThisNode(attempt)) return found;
        return findBusy() is { } busy ? throw new ProbeNotRunException(busy) : found;
    }

    // The kernel uses a local address as its own source address. No packet is sent.
    private static bool IsOfThisNode(CheckAttempt attempt)
    {
        var text = attempt.Parameter(CheckParameters.Address);
        if (text.Length == 0 && Uri.TryCreate(attempt.Parameter(CheckParameters.Url), UriKind.Absolute, out var url))
            text = url.IdnHost;
        if (!IPAddress.TryParse(text, out var address)) return false;
        try
        {
            using var socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            socket.Connect(address, 9);
            return socket.LocalEndPoint is IPEndPoint own && own.Address.Equals(address);
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
