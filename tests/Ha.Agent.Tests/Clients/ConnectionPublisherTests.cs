using Ha.Agent.Addresses.Clients;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;
using static Ha.Agent.Tests.Clients.Connections;

namespace Ha.Agent.Tests.Clients;

/// <summary>What a node tells of its clients, and what the others make of it.</summary>
public sealed class ConnectionPublisherTests
{
    private const string Other = "192.168.1.101";
    private static readonly MonotonicTime Start = new(1_000_000_000);
    private readonly ConnectionPublisher own = new();
    private readonly PeersClients received = new();

    public ConnectionPublisherTests() => own.StartSeries(1);

    [Fact]
    public void OnlyChangesAreReported()
    {
        Assert.Equal([(ClientChange.Opened, 3)], Inspect(Of(3), Vip));
        Assert.Empty(Inspect(Of(3), Vip));
        Assert.Equal([(ClientChange.Closed, 1), (ClientChange.Opened, 2)], Inspect(Of(4, first: 1), Vip));
    }

    [Fact]
    public void MoreClientsThanTheLimits_AreNotifiedBitByBit_AndThoseBeyondAreLeftAlone()
    {
        var all = Of(ConnectionPublisher.MaxConnections + 1000);
        var reported = 0;
        for (var probes = 0; probes < 100; probes++)
        {
            var updates = Inspect(all, Vip);
            Assert.InRange(updates.Count, 0, ConnectionPublisher.MaxMessages);
            reported += updates.Sum(static one => one.Count);
        }

        Assert.Equal(ConnectionPublisher.MaxConnections, reported);
        Assert.Equal(reported, TakenOver(Vip, gone: true).Count);
    }

    [Fact]
    public void AmongAStreamOfShortConnections_OnlyThoseThatLastAreReported()
    {
        var lasting = Of(500);
        for (var second = 1; second < 10; second++) Inspect([.. lasting, .. Of(2000, first: second * 10_000)], Vip);

        Assert.Equal(lasting, TakenOver(Vip, gone: true));
    }

    [Fact]
    public void QuickProbes_ReportAConnectionAtItsSecondProbe_AndLeaveItsEndToTheNextRegularOne()
    {
        own.Wanted([Number(Vip)], []);

        Assert.Empty(own.CollectUpdates(Of(200), isQuick: true));
        Assert.True(own.HasUnpublished);
        Assert.Equal(200, own.CollectUpdates(Of(200), isQuick: true).Sum(static updates => updates.Connections.Count));
        Assert.False(own.HasUnpublished);
        Assert.Empty(own.CollectUpdates(Of(0), isQuick: true));
        Assert.Equal(200, Inspect(Of(0), Vip).Sum(static updates => updates.Count));
    }

    [Fact]
    public void NodeDies_OnlyClientsOfTheAddressThatWasTakenOverAreFound_Once()
    {
        Inspect([.. Of(5), .. Of(7, Other)], Vip, Other);

        Assert.Equal(Of(5), TakenOver(Vip, gone: true));
        Assert.Empty(TakenOver(Vip, gone: true));
        Assert.Equal(Of(7, Other), TakenOver(Other, gone: true));
    }

    [Fact]
    public void PlannedMove_OnlyWhoWasCutOffIsFound()
    {
        Inspect(Of(5), Vip);
        Assert.Empty(TakenOver(Vip, gone: false));

        // Three were closed in good order before the address left; a new one had just come.
        Assert.Equal([(ClientChange.Closed, 3), (ClientChange.Cut, 3)], Leave(Of(3, first: 3), Vip));
        Assert.False(own.IsLeaving);

        Assert.Equal(Of(3, first: 3), TakenOver(Vip, gone: false));
    }

    [Fact]
    public void ManyAreCutOff_AllAreNotifiedInTheEnd_AndNobodyTwice()
    {
        var all = Of(3000);
        for (var probes = 0; probes < 20; probes++) Inspect(all, Vip);

        var cut = Leave(all, Vip).Sum(static one => one.Count);
        while (own.IsLeaving) cut += Inspect(all).Sum(static one => one.Count);

        Assert.Equal(3000, cut);
        Assert.Equal(all, TakenOver(Vip, gone: false));
    }

    [Fact]
    public void NewSeries_ReplacesWhatWasReportedBefore_AndAnOldOneThatComesLateIsIgnored()
    {
        Inspect(Of(5), Vip);
        own.StartSeries(2);
        Assert.Equal([(ClientChange.Opened, 2)], Inspect(Of(2), Vip));
        received.Receive("s1", new ConnectionUpdate(ClientChange.Opened, 1, [.. Of(9)]), Start);

        Assert.Equal(Of(2), TakenOver(Vip, gone: true));
    }

    [Fact]
    public void PeersThatReportTooMuch_FindNoEndlessMemory()
    {
        foreach (var peer in new[] { "s1", "s3", "s4" })
        {
            for (var i = 0; i < 10_000; i += 40)
                received.Receive(peer, new ConnectionUpdate(ClientChange.Opened, 1, [.. Of(40, first: i)]), Start);
        }

        var found = received.Take(static _ => true, static _ => true, Start).Sum(static one => one.Connections.Count);
        Assert.Equal(PeersClients.MaxConnections, found);
    }

    [Fact]
    public void NoNodeTakesTheAddressOver_ItsClientsAreForgottenInTime()
    {
        Inspect(Of(5), Vip);
        received.Take(static _ => false, static _ => true, Start);
        received.Take(static _ => false, static _ => true, Start + PeersClients.Retention + TimeSpan.FromSeconds(1));

        Assert.Empty(TakenOver(Vip, gone: true));
    }

    private List<(ClientChange Change, int Count)> Inspect(HashSet<ClientConnection> open, params string[] held) =>
        Inspect(open, held, []);

    private List<(ClientChange Change, int Count)> Leave(HashSet<ClientConnection> open, string left) =>
        Inspect(open, [], [left]);

    // Each message goes to the other node as text.
    private List<(ClientChange Change, int Count)> Inspect(HashSet<ClientConnection> open, string[] held, string[] left)
    {
        own.Wanted(held.Select(Number), left.Select(Number));
        var updates = own.CollectUpdates(open);
        foreach (var one in updates) received.Receive("s1", ConnectionUpdate.Read(one.ToText())!, Start);
        return [.. updates.Select(static one => (one.Change, one.Connections.Count))];
    }

    private HashSet<ClientConnection> TakenOver(string address, bool gone) =>
        [.. received.Take(one => one == Number(address), _ => gone, Start).SelectMany(static one => one.Connections)];
}
