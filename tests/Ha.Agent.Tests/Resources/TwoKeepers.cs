using System.Net;
using System.Net.Sockets;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Resources;

/// <summary>Two nodes, and a client on the host that is their switch: 10.77.0.0/24 and fd77::/64.</summary>
public abstract class TwoKeepers : IDisposable
{
    private protected const int Port = KeeperNode.Port;
    private protected static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);

    private protected readonly TestHost client = new();
    private protected readonly KeeperNode former;
    private protected readonly KeeperNode next;

    protected TwoKeepers()
    {
        client.Execute("ip", "link", "add", "eth0", "address", "02:00:00:00:00:09", "type", "bridge",
            "mcast_snooping", "0");
        (former, next) = (new KeeperNode(client, 1), new KeeperNode(client, 2));
        (former.Other, next.Other) = (next, former);
        HostPair.Configure(client, 9);
        Wait.Until(() => new[] { client, former.Host, next.Host }.All(HostPair.IsReady), "carrier");
    }

    public void Dispose()
    {
        (former.Other, next.Other) = (null, null);
        former.Dispose();
        next.Dispose();
        client.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected static void AssertSpeaks(Socket from, Socket to)
    {
        from.Send("?"u8);
        Assert.True(to.Poll(WaitTimeout, SelectMode.SelectRead), "nothing arrives");
        Assert.Equal(1, to.Receive(new byte[1]));
    }

    /// <summary>A client that has sent nothing gets an error.</summary>
    private protected static void AssertIsReset(Socket waiting)
    {
        Assert.True(waiting.Poll(WaitTimeout, SelectMode.SelectRead), "the client hangs");
        Assert.Throws<SocketException>(() => waiting.Receive(new byte[1]));
    }

    private protected static Socket Connect(
        TestHost host, string address, int port = Port, IPEndPoint? source = null) => host.Run(() =>
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { SendTimeout = 30_000 };
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        socket.Bind(source ?? new IPEndPoint(IPAddress.IPv6Any, 0));
        socket.Connect(IPAddress.Parse(address), port);
        return socket;
    });

    private protected Socket Connect(string address, int port = Port, int from = 0) =>
        Connect(client, address, port, new IPEndPoint(IPAddress.IPv6Any, from));

    /// <summary>Moves the address to the next node while the former one drains.</summary>
    private protected void SwitchOver(string address)
    {
        former.Do(address, OperationKind.Stop, counterpart: "2");
        next.Do(address, OperationKind.Start, counterpart: "1");
        Wait.Until(() => former.Tables.Contains("ha_local_", StringComparison.Ordinal),
            () => $"the former node does not drain: {former.Events}");
    }
}
