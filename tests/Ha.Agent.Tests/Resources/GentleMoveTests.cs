using System.Net;
using System.Net.Sockets;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Resources;

/// <summary>Two keepers and a client on one link: an address moves in slow motion, order by order.</summary>
public sealed class GentleMoveTests : TwoKeepers
{
    [Theory]
    [InlineData("10.77.0.100")]
    [InlineData("fd77::100")]
    public void FirstClientComesBetweenStopAndStart_IsServedToItsEnd_AndTheNextOneByTheNewNode(string address)
    {
        former.Do(address, OperationKind.Start);
        former.Do(address, OperationKind.Stop, counterpart: "2");
        using (var early = Connect(address))
        using (var served = former.Accept())
        {
            next.Do(address, OperationKind.Start, counterpart: "1");
            Wait.Until(() => former.Tables.Contains("ha_silent_", StringComparison.Ordinal), "the former is silent");
            foreach (var host in new[] { client, former.Host }) host.Execute("ip", "neigh", "flush", "all");

            AssertSpeaks(early, served);
            AssertSpeaks(served, early);
            using var late = Connect(address);
            using var servedByNext = next.Accept();
            AssertSpeaks(late, servedByNext);
        }

        Wait.Until(() => !former.Has(address) && former.Tables.Length == 0, "the former node is as before");
    }

    [Theory]
    [InlineData("10.77.0.100")]
    [InlineData("fd77::100")]
    public void ClientUsesItsPortForAnotherServiceToo_ItsOlderConnectionGoesOn(string address)
    {
        former.Do(address, OperationKind.Start);
        using var early = Connect(address);
        using var served = former.Accept();
        former.Do(address, OperationKind.Stop, counterpart: "2");
        next.Do(address, OperationKind.Start, counterpart: "1");
        Wait.Until(() => former.Tables.Contains("ha_silent_", StringComparison.Ordinal), "the former is silent");

        var refused = Assert.Throws<SocketException>(
            () => Connect(address, Port + 1, from: ((IPEndPoint)early.LocalEndPoint!).Port));

        Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
        AssertSpeaks(early, served);
    }

    [Fact]
    public void TensOfThousandsComeWhileOneClientStays_TheLastOfThemReachesTheNewNodeToo()
    {
        var address = IPAddress.Parse("10.77.0.100");
        former.Do($"{address}", OperationKind.Start);
        using var early = Connect($"{address}");
        using var served = former.Accept();
        former.Do($"{address}", OperationKind.Stop, counterpart: "2");
        next.Do($"{address}", OperationKind.Start, counterpart: "1");
        Wait.Until(() => former.Tables.Contains("ha_silent_", StringComparison.Ordinal), "the former is silent");

        client.Run(() =>
        {
            for (var i = 0; i < 70_000; i++)
            {
                // Nobody listens there: its first packet is all that there is of each.
                using var knock = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                using var to = new SocketAsyncEventArgs { RemoteEndPoint = new IPEndPoint(address, 1 + (i % 5000)) };
                _ = knock.ConnectAsync(to);
            }
        });

        using var late = Connect($"{address}");
        using var servedByNext = next.Accept();
        AssertSpeaks(late, servedByNext);
        AssertSpeaks(early, served);
    }

    [Fact]
    public void AddressMovedThereAndBack_AConnectionThatNeitherNodeHas_IsReset()
    {
        const string Address = "10.77.0.100";
        former.Do(Address, OperationKind.Start);
        using var forgotten = Connect(Address);
        // Ended without a word, as by a reboot: TCP_REPAIR.
        using (var served = former.Accept()) served.SetRawSocketOption(6, 19, BitConverter.GetBytes(1));
        using var early = Connect(Address);
        using var servedByFormer = former.Accept();
        former.Do(Address, OperationKind.Stop, counterpart: "2");
        next.Do(Address, OperationKind.Start, counterpart: "1");
        Wait.Until(() => former.Tables.Contains("ha_silent_", StringComparison.Ordinal), "the former is silent");
        using var late = Connect(Address);
        using var servedByNext = next.Accept();
        next.Do(Address, OperationKind.Stop, counterpart: "1");
        former.Do(Address, OperationKind.Start, counterpart: "2");

        forgotten.Send("?"u8);

        Assert.True(forgotten.Poll(WaitTimeout, SelectMode.SelectRead), "nobody answers");
        var reset = Assert.Throws<SocketException>(() => forgotten.Receive(new byte[1]));
        Assert.Equal(SocketError.ConnectionReset, reset.SocketErrorCode);
        AssertSpeaks(early, servedByFormer);
        AssertSpeaks(late, servedByNext);
    }

    [Theory]
    [InlineData("10.77.0.100", ProtocolType.Icmp, 3, 4)]
    [InlineData("fd77::100", ProtocolType.IcmpV6, 2, 0)]
    public void ReportOfASmallerMtu_ReachesBothNodes(string address, ProtocolType icmp, byte type, byte code)
    {
        var (vip, nodes) = (IPAddress.Parse(address), new[] { former, next });
        former.Do(address, OperationKind.Start);
        using var early = Connect(address);
        using var served = former.Accept();
        former.Do(address, OperationKind.Stop, counterpart: "2");
        next.Do(address, OperationKind.Start, counterpart: "1");
        Wait.Until(() => former.Tables.Contains("ha_silent_", StringComparison.Ordinal), "the former is silent");
        Array.ForEach(nodes, node => node.Host.Execute("nft", "add table inet t; add chain inet t in { type filter "
            + $"hook input priority 0; }}; add rule inet t in meta l4proto {(int)icmp} @th,0,8 {type} counter"));
        using var router = client.Run(() => new Socket(vip.AddressFamily, SocketType.Raw, icmp));

        router.SendTo([type, code, .. new byte[54]], new IPEndPoint(vip, 0));

        Wait.Until(() => nodes.All(static node => node.Host.Execute("nft", "list table inet t")
            .Contains("packets 1 ", StringComparison.Ordinal)), "each node has got it once");
    }

    [Fact]
    public void ServiceHasClosedWhileASlowClientStillReads_TheEndOfTheAnswerArrives()
    {
        former.Do("10.77.0.100", OperationKind.Start);
        using var slow = Connect("10.77.0.100");
        var sent = 0;
        using (var served = former.Accept())
        {
            served.Blocking = false;
            while (served.Send(new byte[65_536], SocketFlags.None, out _) is > 0 and var more) sent += more;
        }

        former.Do("10.77.0.100", OperationKind.Stop, counterpart: "2");
        next.Do("10.77.0.100", OperationKind.Start, counterpart: "1");

        Wait.Until(() => former.Posted.OfType<ClientsDraining>().Count() > 1, "the former node has counted anew");
        Assert.Equal(1, former.Posted.OfType<ClientsDraining>().Last().Drain?.Connections);
        using var response = new MemoryStream();
        using (var stream = new NetworkStream(slow) { ReadTimeout = 60_000 }) stream.CopyTo(response);
        Assert.Equal(sent, response.Length);
    }

    [Fact]
    public void NobodyComesAndNoNodeTakesIt_ItIsGivenUp_AndNothingIsReportedOfClients()
    {
        former.Do("10.77.0.100", OperationKind.Start);

        former.Do("10.77.0.100", OperationKind.Stop, counterpart: "2");

        Wait.Until(() => former.Posted.OfType<ClientsDraining>().Any(one => one.Drain is null), "the end");
        Assert.False(former.Has("10.77.0.100"));
        Assert.DoesNotContain(former.Posted.OfType<ShellReported>(), one => one.Kind == EventKind.ClientsDrained);
    }
}
