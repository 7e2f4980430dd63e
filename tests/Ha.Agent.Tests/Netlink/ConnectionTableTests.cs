using System.Net;
using System.Net.Sockets;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Resources;

namespace Ha.Agent.Tests.Netlink;

public sealed class ConnectionTableTests : IDisposable
{
    private const uint Root = 0;

    private static readonly IPEndPoint Server = new(IPAddress.Parse("10.77.0.2"), KeeperNode.Port);

    private readonly HostPair hosts = new();

    public void Dispose() => hosts.Dispose();

    [Fact]
    public void AbortUnanswered_EndsAConnectionWhoseDataIsLost_AndSparesThoseOfASlowServer()
    {
        using var listener = KeeperNode.Listen(hosts.Two);
        using var table = hosts.One.Run(static () => new ConnectionTable());
        using Socket lost = Connect(), waiting = Connect(), unread = Connect();
        waiting.Send([1]);
        while (unread.Send(new byte[1 << 16], SocketFlags.None, out _) > 0) continue;
        hosts.Two.Execute("nft", "add table inet wall; add chain inet wall in { type filter hook input priority 0; }; "
            + $"add rule inet wall in tcp sport {((IPEndPoint)lost.LocalEndPoint!).Port} drop");
        lost.Send([1]);
        HashSet<(UInt128, int)> servers =
            [(ClientConnection.ReadAddress(Server.Address.GetAddressBytes()), Server.Port)];

        Wait.Until(() =>
        {
            table.AbortUnanswered(servers, Root, max: 10);
            return HasEnded(lost);
        }, "the abort", seconds: 20);

        Assert.Equal((false, false), (HasEnded(waiting), HasEnded(unread)));
    }

    private static bool HasEnded(Socket socket) => socket.Poll(0, SelectMode.SelectRead);

    private Socket Connect() => hosts.One.Run(static () =>
    {
        var socket = new Socket(Server.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(Server);
        socket.Blocking = false;
        return socket;
    });
}
