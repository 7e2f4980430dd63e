using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>Whether a network interface is up and has a carrier.</summary>
internal sealed class InterfaceCheck : ICheckKind
{
    public CheckFinding Probe(CheckAttempt attempt)
    {
        var name = attempt.Parameter(CheckParameters.Name);
        using var socket = new NetlinkSocket(NetlinkSocket.Routing, responseBytes: 8192);
        var request = socket.Begin(RouteSocket.GetLink, NetlinkSocket.Command, new byte[16]);
        request.Add(RouteSocket.LinkName, Encoding.UTF8.GetBytes(name + '\0'));
        NetworkInterface? link = null;
        var errno = socket.Exchange(request, body => link = RouteSocket.ReadLink(body));
        if (errno is not (Errno.None or Errno.NoDevice)) throw new ProbeNotRunException(Errno.Text(errno));
        return new(link is { IsUp: true, HasCarrier: true }, CheckResultMessages.InterfaceCheckState(
            name, link is not null, link?.IsUp == true, link?.HasCarrier == true).Text);
    }
}
