using System.Net;
using Ha.Agent.Addresses.Vips;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Resources;

/// <summary>After a partition the owner announces its address again, but not while another node has it.</summary>
public sealed class HealAnnouncementsTests
{
    private const string Id = "192.168.1.100/24/eth0:0";

    private readonly ManagedAddress vip =
        new(Id, new VirtualIpSettings { Address = IPAddress.Parse("192.168.1.100") }) { Phase = AddressPhase.Held };

    private readonly HealAnnouncements announcements;
    private ClusterSnapshot cluster = ExampleCluster.Snapshot();
    private MonotonicTime now;

    public HealAnnouncementsTests() => announcements = new HealAnnouncements(() => cluster);

    [Theory]
    [InlineData(NodeState.Dead, ResourceState.Stopped)]
    [InlineData(NodeState.Joining, ResourceState.Stopped)]
    [InlineData(NodeState.Online, ResourceState.Unknown)]
    [InlineData(NodeState.Online, ResourceState.Started)]
    public void OtherNodeGivesUpByItself_TheAddressIsAnnouncedOnce_AndNotBefore(NodeState node, ResourceState address)
    {
        Assert.Equal(0, AnnouncementsIn(seconds: 5));
        SetPeer(node, address);
        announcements.NoteHeal();
        Assert.Equal(0, AnnouncementsIn(seconds: 5));

        SetPeer(NodeState.Online, ResourceState.Stopped);

        Assert.Equal(1, AnnouncementsIn(seconds: 5));
        Assert.Equal(MonotonicTime.Never, announcements.Next);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 130)]
    public void ThisNodeGivesUp_OrTheConflictLasts_TheChecksEnd(bool givesUp, int seconds)
    {
        SetPeer(NodeState.Online, ResourceState.Started);
        announcements.NoteHeal();
        Assert.Equal(0, AnnouncementsIn(seconds: 1));

        if (givesUp) vip.Phase = AddressPhase.Absent;

        Assert.Equal(0, AnnouncementsIn(seconds));
        Assert.Equal(MonotonicTime.Never, announcements.Next);
    }

    [Theory]
    [InlineData(NodeState.Joining, ResourceState.Stopped, true)]
    [InlineData(NodeState.HalfConnected, ResourceState.Stopped, true)]
    [InlineData(NodeState.Online, ResourceState.Unknown, true)]
    [InlineData(NodeState.Online, ResourceState.Started, true)]
    [InlineData(NodeState.Online, ResourceState.Stopped, false)]
    [InlineData(NodeState.Left, ResourceState.Unknown, false)]
    public void PeerIsBackInContact_ItMayServeTheAddress_UntilItReportsItAsStopped(
        NodeState node, ResourceState address, bool mayServe)
    {
        SetPeer(node, address);

        Assert.Equal(mayServe, HealAnnouncements.MayRunElsewhere(cluster, Id));
    }

    private int AnnouncementsIn(int seconds) => Enumerable.Range(0, seconds * 10)
        .Sum(_ => announcements.TakeDue([vip], now += TimeSpan.FromMilliseconds(100)).Count);

    private void SetPeer(NodeState node, ResourceState address)
    {
        var group = cluster.Groups[0];
        var resource = group.Resources[0] with { Nodes = [group.Resources[0].Nodes[0], new("s2", address, "")] };
        cluster = cluster with
        {
            Nodes = [cluster.Nodes[0], cluster.Nodes[1] with { State = node }],
            Groups = [group with { Resources = [resource] }],
        };
    }
}
