using Ha.Agent.Node.Configuration;

namespace Ha.Agent.Tests.Configuration;

/// <summary>Nodes come and go in ha.cf; everything else stays as somebody has written it.</summary>
public sealed class HaCfTextTests
{
    private const string TwoNodes = """
        # our cluster
        keepalive 2
        ucast eth0 192.168.1.203   # s2
        node s1
        node s2
        ping 192.168.1.2

        """;

    [Fact]
    public void FurtherNode_StandsBehindTheOthers_WithTheWayToIt() => Assert.Equal("""
        # our cluster
        keepalive 2
        ucast eth0 192.168.1.203   # s2
        ucast eth0 192.168.1.204
        node s1
        node s2
        node s3
        ping 192.168.1.2

        """, HaCfText.Add(TwoNodes, "s3", [new PeerLine("eth0", "192.168.1.204")]));

    [Fact]
    public void AddedAndRemoved_TheTextIsAsBefore()
    {
        var three = HaCfText.Add(TwoNodes, "s3",
            [new PeerLine("eth0", "192.168.1.204"), new PeerLine("eth1", "10.0.0.4")]);

        Assert.Equal(TwoNodes, HaCfText.Remove(three, "s3", ["192.168.1.204", "10.0.0.4"]));
    }

    [Fact]
    public void AddressOfVersionSix_IsFoundHoweverItIsWritten()
    {
        const string Two = "ucast6 eth0 fd00::203\nnode s1 s2\n";
        Assert.Equal("ucast6 eth0 fd00::203\nucast6 eth0 fd00::204\nnode s1 s2\nnode s3\n",
            HaCfText.Add(Two, "s3", [new PeerLine("eth0", "fd00::204")]));
        Assert.Equal(Two, HaCfText.Remove(
            "ucast6 eth0 fd00::203\nucast6 eth0 FD00:0::0204\nnode s1 s2\nnode s3\n", "s3", ["fd00::204"]));
    }

    [Fact]
    public void BroadcastReachesAll_SoOnlyTheNameIsAdded() =>
        Assert.Equal("bcast eth0\nnode s1 s2\nnode s3\n",
            HaCfText.Add("bcast eth0\nnode s1 s2\n", "s3", [new PeerLine("eth0", "192.168.1.204")]));

    [Fact]
    public void OneOfSeveralNamesInALine_IsTakenOut_WhateverItsCase() =>
        Assert.Equal("bcast eth0\nnode s1 s3\n", HaCfText.Remove("bcast eth0\nnode s1 S2 s3\n", "s2", []));

    [Fact]
    public void LastWayToAnyOther_Stays_BecauseThereIsNoFileWithoutOne() =>
        Assert.Equal("ucast eth0 192.168.1.203\nnode s1",
            HaCfText.Remove("ucast eth0 192.168.1.203\nnode s1 s2", "s2", ["192.168.1.203"]));

    [Fact]
    public void OtherMachineOfTheSameName_HasItsAddressesInTheSamePlace() => Assert.Equal("""
        # our cluster
        keepalive 2
        ucast eth0 192.168.1.209
        node s1
        node s2
        ping 192.168.1.2

        """, HaCfText.Move(TwoNodes, ["192.168.1.203"], [new PeerLine("eth0", "192.168.1.209")]));
}
