using Ha.Agent.Addresses.Clients;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using static Ha.Agent.Tests.Clients.Connections;

namespace Ha.Agent.Tests.Clients;

/// <summary>The replication of a node's connections to its peer, in virtual time.</summary>
public sealed class ConnectionPublisherTests
{
    private const string Other = "192.168.1.101";

    private readonly List<SendSideMessage> wire = [];
    private readonly ConnectionChannel sender, receiver;
    private readonly ConnectionPublisher own;
    private readonly PeersClients received = new();
    private MonotonicTime now = new(1_000_000_000);
    private Func<bool> isLost = static () => false;

    public ConnectionPublisherTests()
    {
        sender = new(message =>
        {
            wire.Add((SendSideMessage)message);
            return true;
        });
        receiver = new(message => isLost() || sender.Receive(new("s2", "", ((SendSideMessage)message).Text)) is null);
        own = new(sender);
        own.StartSeries(1);
    }

    [Fact]
    public void OnlyChangesAreSent()
    {
        Assert.Equal([(ClientChange.Opened, 3)], List(Of(3)));
        Assert.Empty(List(Of(3)));
        Assert.Equal([(ClientChange.Closed, 1), (ClientChange.Opened, 2)], List(Of(4, first: 1)));
    }

    [Fact]
    public void MoreClientsThanTheLimit_AreReported_AndAllOthersAreKnown()
    {
        List(Of(ClientConnection.MaxPerNode + 1));

        Assert.True(own.IsOverLimit);
        Assert.Equal(ClientConnection.MaxPerNode, TakenOver(Vip, gone: true).Count);
        List(Of(1));
        Assert.False(own.IsOverLimit);
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void AfterAnyLossOfMessages_ThePeerHasTheSameConnections() => Assert.All(Enumerable.Range(1, 50), seed =>
    {
        var (random, pair, open) = (new Random(Rounds.Seed(seed)), new ConnectionPublisherTests(), Of(0));
        pair.isLost = () => random.Next(5) == 0;
        for (var step = 0; step < 5; step++)
            pair.List(open = [.. Of(random.Next(3) * 100, first: random.Next(99)), .. Of(random.Next(2), "fd77::1")]);

        pair.isLost = static () => false;
        pair.Run();

        Assert.True(open.SetEquals(pair.TakenOver(Vip, gone: true).Concat(pair.TakenOver("fd77::1", gone: true))));
    });

    [Fact]
    public void NodeDies_OnlyClientsOfTheAddressThatWasTakenOverAreFound_Once()
    {
        List([.. Of(5), .. Of(7, Other)]);

        Assert.Equal(Of(5), TakenOver(Vip, gone: true));
        Assert.Empty(TakenOver(Vip, gone: true));
        Assert.Equal(Of(7, Other), TakenOver(Other, gone: true));
    }

    [Fact]
    public void PlannedMove_OnlyWhoWasCutOffIsFound_AlsoIfANewSeriesBegins()
    {
        List(Of(5));
        Assert.Empty(TakenOver(Vip, gone: false));

        own.Remove(Of(3000, first: 3), new HashSet<UInt128> { Number(Vip) });
        own.StartSeries(2);
        Run();

        Assert.Equal(Of(3000, first: 3), TakenOver(Vip, gone: false));
    }

    [Fact]
    public void LateMessageOfAnOldSeries_IsIgnored()
    {
        own.StartSeries(2);
        List(Of(2));
        received.Receive("s1", new(ClientChange.Opened, 1, [.. Of(9)]), now);

        Assert.Equal(Of(2), TakenOver(Vip, gone: true));
    }

    [Fact]
    public void PeersThatReportTooMuch_FindNoEndlessMemory()
    {
        var update = new ConnectionUpdate(ClientChange.Opened, 1, [.. Of(ClientConnection.MaxPerNode)]);
        foreach (var peer in new[] { "s1", "s3", "s4" }) received.Receive(peer, update, now);

        var found = received.Take(static _ => true, static _ => true, now).Sum(static one => one.Connections.Count);
        Assert.Equal(PeersClients.MaxConnections, found);
    }

    [Fact]
    public void NoNodeTakesTheAddressOver_ItsClientsAreForgottenInTime()
    {
        List(Of(5));
        received.Take(static _ => false, static _ => true, now);
        received.Take(static _ => false, static _ => true, now + PeersClients.Retention + TimeSpan.FromSeconds(1));

        Assert.Empty(TakenOver(Vip, gone: true));
    }

    private List<(ClientChange, int)> List(HashSet<ClientConnection> open)
    {
        own.Remove(open, new HashSet<UInt128>());
        own.Add(open);
        return Run();
    }

    private List<(ClientChange, int)> Run()
    {
        List<(ClientChange, int)> arrived = [];
        for (var end = now + (ConnectionChannel.SummaryInterval * 4); sender.Next < end; wire.Clear())
        {
            sender.Send(now = MonotonicTime.Max(now, sender.Next));
            Assert.InRange(wire.Count, 0, ConnectionChannel.MaxAtOnce);
            foreach (var message in wire.Where(_ => !isLost()))
            {
                if (receiver.Receive(new("s1", message.Topic, message.Text)) is not { } update) continue;
                received.Receive("s1", update, now);
                arrived.Add((update.Change, update.Connections.Count));
            }

            receiver.Send(now);
            if (sender.NeedsSeries) own.StartSeries(sender.Series + 1);
        }

        return arrived;
    }

    private HashSet<ClientConnection> TakenOver(string address, bool gone) =>
        [.. received.Take(one => one == Number(address), _ => gone, now).SelectMany(static one => one.Connections)];
}
