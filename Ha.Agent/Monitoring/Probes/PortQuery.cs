using Ha.Agent.Node.Loop;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Asks the <see cref="Prober"/> about a port to which a socket cannot connect. If the port accepts a frame, the fault
/// is this node's own firewall or route, and says nothing about clients. Two threads share it.
/// </summary>
/// <param name="isOwnAddress">Whether the node is asked on its own address, instead of the virtual IP.</param>
internal sealed class PortQuery(string resource, string node, ushort port, bool isOwnAddress)
{
    private long acceptedAt = MonotonicTime.LongAgo.Microseconds;

    public string Resource => resource;

    public string Node => node;

    public ushort Port => port;

    public bool IsOwnAddress => isOwnAddress;

    /// <summary>Whether one of the last two queries got a SYN-ACK.</summary>
    public bool IsAccepted =>
        LoopClocks.Monotonic - new MonotonicTime(Volatile.Read(ref acceptedAt)) < PortProbe.RetryInterval * 2;

    public void NoteAcceptance(MonotonicTime now) => Volatile.Write(ref acceptedAt, now.Microseconds);
}
