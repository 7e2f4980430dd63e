using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Checks;
using Ha.Agent.Linux.Sockets;
using Ha.Core.Model;
using static Ha.Agent.Tests.Health.Looking;
using static Ha.Core.Catalog.CheckResultMessages;

namespace Ha.Agent.Tests.Health;

/// <summary>ICMP echo and TCP connections in a network of their own.</summary>
public sealed class PingAndTcpTests
{
    [Fact]
    public void Addresses_AnswerOrDoNot_AndPacketsLeaveWhereTheCheckSays() => NetworkNamespace.Run(network =>
    {
        network.Ip("link set lo up");
        network.Ip("link add quiet type veth peer name nobody");
        network.Ip("addr add 10.9.9.1/24 dev quiet");
        network.Ip("link set quiet up");
        network.Ip("link set nobody up");
        network.Ip("neigh add 10.9.9.2 lladdr 02:00:00:00:00:99 dev quiet");
        var ping = new PingCheck();

        Good(PingCheckReplied(), ping.Probe(At(CheckKind.Ping, ("address", "127.0.0.1"))));
        Good(PingCheckReplied(), ping.Probe(At(CheckKind.Ping, ("address", "10.9.9.1"), ("source", "127.0.0.1"))));
        Good(PingCheckReplied(), ping.Probe(At(CheckKind.Ping, ("address", "127.0.0.1"), ("interface", "lo"))));
        Good(PingCheckReplied(), ping.Probe(At(CheckKind.Ping, ("address", "::1"))));
        // Sent, and taken by nobody.
        Bad(CheckProbeTimedOut(Short), ping.Probe(At(CheckKind.Ping, Short, ("address", "10.9.9.2"))));
        Fails("Network is unreachable", ping, At(CheckKind.Ping, ("address", "192.0.2.1")));
        Fails("Cannot assign requested address", ping,
            At(CheckKind.Ping, ("address", "127.0.0.1"), ("source", "10.1.2.3")));
        Assert.Equal(CheckInterfaceMissing("eth9").Text, Assert.Throws<IOException>(
            () => ping.Probe(At(CheckKind.Ping, ("address", "127.0.0.1"), ("interface", "eth9")))).Message);

        var tcp = new TcpCheck();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port.ToString(CultureInfo.InvariantCulture);
        Good(TcpCheckConnected(), tcp.Probe(At(CheckKind.Tcp, ("address", "127.0.0.1"), ("port", port))));
        Fails("Connection refused", tcp, At(CheckKind.Tcp, ("address", "10.9.9.1"), ("port", port)));
        Assert.Throws<TimeoutException>(() =>
            tcp.Probe(At(CheckKind.Tcp, Short, ("address", "10.9.9.2"), ("port", port))));
    });

    [Fact]
    public void AnswersToOthers_AreNoAnswers()
    {
        var request = PingCheck.Request(isV4: true);
        var other = PingCheck.Request(isV4: true);
        byte[] header = [0x45, .. new byte[19]];
        byte[] echo = [.. header, 0, .. request[1..]];

        Assert.True(PingCheck.Evaluate(echo, request, isV4: true)?.IsGood);
        Assert.Null(PingCheck.Evaluate(echo, other, isV4: true));
        Assert.Null(PingCheck.Evaluate([.. header, .. request], request, isV4: true));
        Assert.Equal(PingCheckUnreachable(1).Text,
            PingCheck.Evaluate([.. header, 3, 1, .. new byte[6], .. header, .. request[..8]], request, true)?.Text);
        Assert.Null(PingCheck.Evaluate([.. header, 3, 1, .. new byte[6], .. header, .. other[..8]], request, true));
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void DatagramsOfAnyLengthAndContent_AreEvaluatedWithoutFault()
    {
        var random = new Random(Rounds.Seed(5));
        var request = PingCheck.Request(isV4: true);
        for (var i = 0; i < 20_000; i++)
        {
            var datagram = new byte[random.Next(80)];
            random.NextBytes(datagram);
            if (datagram.Length > 0 && random.Next(2) == 0) datagram[0] = (byte)(0x40 | random.Next(16));
            Assert.Null(PingCheck.Evaluate(datagram, request, random.Next(2) == 0));
        }
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(-20)]
    public void WaitWhoseTimeHasPassed_EndsWithoutData(int milliseconds)
    {
        using var socket = new ProbeSocket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp, WaitTimeout);

        Assert.False(socket.Arrives(TimeSpan.FromMilliseconds(milliseconds)));
    }

    private static void Fails(string message, ICheckKind kind, CheckAttempt probe) =>
        Assert.Contains(message, Assert.Throws<SocketException>(() => kind.Probe(probe)).Message,
            StringComparison.Ordinal);
}
