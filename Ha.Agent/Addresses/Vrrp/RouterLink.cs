using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.Vrrp;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vrrp;

/// <summary>Connects one <see cref="VirtualRouter"/> to its interface, which may vanish and return.</summary>
internal sealed class RouterLink(VrrpInstance instance, bool holds, RouteSocket routes) : IDisposable
{
    private const int MaxPacketsPerTurn = 512;

    private VrrpSocket? socket;
    private string? error;

    public VrrpInstance Instance => instance;

    public VirtualRouter Router { get; } = new(instance, holds, LoopClocks.Monotonic);

    public int Descriptor => socket?.Descriptor ?? -1;

    /// <returns>Whether the peer has claimed addresses that this node keeps, and whether a packet was sent.</returns>
    public (bool WasClaimed, bool HasAdvertised) Advance(RouterFacts facts, MonotonicTime now)
    {
        var (isUsable, wasClaimed) = (Connect(), false);
        for (var count = 0; count < MaxPacketsPerTurn && socket is not null
            && socket.TryReceive(out var packet); count++)
        {
            // During a takeover, the local keepalived still runs for a moment.
            if (packet is not null && !packet.Envelope.Source.Equals(socket.Envelope.Source))
                wasClaimed |= Router.Receive(packet.Advertisement, packet.Envelope, socket.Envelope.Source, now);
        }

        if (Router.Advance(facts with { IsCutOff = facts.IsCutOff || !isUsable }, now) is not { } due || !isUsable)
            return (wasClaimed, false);
        error = socket!.Send(due) is not Errno.None and var errno ? Errno.Text(errno) : null;
        return (wasClaimed, true);
    }

    public ServiceFinding? FindProblem() => Router.Mismatch is var (source, difference)
        ? Finding(VrrpComparison.Describe(instance, source.ToString(), difference), VrrpMessages.RemedyAlignVrrp())
        : error is null ? null
        : Finding(VrrpMessages.VrrpSocketFailed(instance.Node, instance.Interface, error),
            VrrpMessages.RemedyCheckVrrpInterface());

    public void Dispose()
    {
        socket?.Dispose();
        socket = null;
    }

    private ServiceFinding Finding(Message problem, Message remedy) =>
        new(instance.Node, instance.Id, ServiceFinding.VrrpFailed, problem.Text, remedy.Text);

    private bool Connect()
    {
        try
        {
            var link = routes.FindInterface(instance.Interface);
            if (link?.Index != socket?.InterfaceIndex) Dispose();
            if (link is null) error = "it does not exist";
            else if (socket is null) (socket, error) = (new(instance, link, routes.ListAddresses()), null);
            return link is { IsUp: true, HasCarrier: true };
        }
        catch (Exception failure) when (failure is IOException or NetlinkException)
        {
            error = failure.Message;
            return socket is not null;
        }
    }
}
