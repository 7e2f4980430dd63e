using System.Text;
using Ha.Agent.Addresses.Vrrp;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Compatibility.Vrrp;
using Ha.Core.Configuration.Documents;
using Ha.Tests;

namespace Ha.Agent.Tests.Vrrp;

public sealed class KeepalivedFilesTests : IDisposable
{
    private const string Instance = "vrrp_instance a {\n virtual_ipaddress {\n 10.0.0.1\n }\n}\n";

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("include {one,two}*.part")]
    [InlineData("include /etc/keepalived/*.part")]
    public void Include_IsFoundBesideACopiedFile(string text)
    {
        File.WriteAllText(folder.File("one.part"), Instance, Encoding.Unicode);

        Assert.Equal(ExitCode.Done, Import(text));

        Assert.Single(ConfigurationText.Read(File.ReadAllBytes(folder.File("cluster.json"))).Resources);
    }

    [Theory]
    [InlineData("")]
    [InlineData("include /dev/zero")]
    [InlineData("vrrp_instance a {\n virtual_ipaddress {\n $VIP\n }\n}")]
    public void FileWithoutAService_IsAConfigurationError_AndWritesNothing(string text)
    {
        Assert.Equal(ExitCode.Configuration, Import(text));
        Assert.False(File.Exists(folder.File("cluster.json")));
    }

    [Fact]
    public void ExistingOutput_IsKept()
    {
        File.WriteAllText(folder.File("cluster.json"), "mine");

        Assert.Equal((ExitCode.Failed, "mine"), (Import(Instance), File.ReadAllText(folder.File("cluster.json"))));
    }

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void RandomIpPackets_AreRejected()
    {
        var random = new Random(Rounds.Seed(20261229));
        for (var round = 0; round < Rounds.Of(20_000); round++)
        {
            var packet = new byte[random.Next(10, 100)];
            random.NextBytes(packet);
            (packet[2], packet[4], packet[6], packet[9]) = (0, 0, Advertisement.IpProtocol, Advertisement.IpProtocol);

            Assert.Null(VrrpPacket.Read(packet));
        }
    }

    private int Import(string text)
    {
        File.WriteAllText(folder.File("main.conf"), text);
        return ImportKeepalived.Run(
            [folder.File("main.conf")], [], folder.File("cluster.json"), TextWriter.Null, TextWriter.Null);
    }
}
