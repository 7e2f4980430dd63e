using System.Net;
using Ha.Agent.Node.State;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Tests.State;

public sealed class OwnAddressFileTests : IDisposable
{
    private static readonly IPAddress Own = IPAddress.Parse("192.168.1.202"), Second = IPAddress.Parse("10.0.0.1"),
        Other = IPAddress.Parse("192.168.1.209");

    private static readonly MediumDefinition Unicast = new UnicastMedium("eth0", "192.168.1.203", 694),
        Broadcast = new BroadcastMedium("eth1", 694);

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void Host_NeedsOneOfTheStoredAddresses()
    {
        Store([Unicast, Broadcast], Own, Second);

        Assert.Equal([Second, Own], Open(Unicast, Broadcast).FindMissing([Other]).ToList());
        Assert.Empty(Open(Unicast, Broadcast).FindMissing([Other, Own]));
        Assert.Empty(Open(Unicast, Broadcast).FindMissing([Second]));
        Assert.Null(Open(Unicast, Broadcast).Remember(0, Own));
    }

    [Fact]
    public void StoredAddress_AppliesOnlyToTheSamePeers()
    {
        Store([Unicast], Own);

        Assert.Empty(Open(new UnicastMedium("eth0", "10.9.0.3", 694)).FindMissing([Other]));
        Assert.Single(Open(new UnicastMedium("ens18", "192.168.1.203", 694)).FindMissing([Other]));
        Assert.Single(Open(new NamedPeerMedium("eth0", "s2", false, 694)).FindMissing([Other]));
    }

    [Fact]
    public void NoFile_ADamagedOne_OrNoUnicast_RequiresNoAddress()
    {
        Assert.Empty(Open(Unicast).FindMissing([Other]));
        File.WriteAllText(folder.File(OwnAddressFile.Name), "\0\0\0\nno address\n");
        Assert.Empty(Open(Unicast).FindMissing([Other]));
        Store([Broadcast], Second);
        Assert.Empty(Open(Broadcast).FindMissing([Other]));
    }

    private OwnAddressFile Open(params MediumDefinition[] media) => new(folder.File("."), [.. media]);

    private void Store(MediumDefinition[] media, params IPAddress[] addresses)
    {
        var file = Open(media);
        foreach (var (medium, address) in addresses.Index())
            File.WriteAllBytes(folder.File(OwnAddressFile.Name), file.Remember(medium, address)!);
    }
}
