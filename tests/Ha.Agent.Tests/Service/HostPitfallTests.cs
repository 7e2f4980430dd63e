using Ha.Agent.Node.Configuration;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Service;

public sealed class HostPitfallTests : IDisposable
{
    private readonly TemporaryFolder root = new();

    public void Dispose() => root.Dispose();

    [Theory]
    [InlineData("MemoryMax=1G", "", true)]
    [InlineData("", "MemoryMax = 50%", true)]
    [InlineData("MemoryMax=1G", "MemoryMax=infinity", false)]
    [InlineData("#MemoryMax=1G", "", false)]
    public void MemoryLimitOfTheUnit_IsFound_UnlessALaterFileLiftsIt(string earlier, string later, bool isFound)
    {
        Write("etc/systemd/system.control/ha-agent.service.d/50-MemoryMax.conf", earlier);
        Write("etc/systemd/system/ha-agent.service.d/override.conf", later);

        Assert.Equal(isFound, new HostPitfalls(root.Path).FindMemoryLimit() is not null);
    }

    [Theory]
    [InlineData("127.0.1.1\ts1.example.com S1", "files dns", false)]
    [InlineData("127.0.1.1 s10 # s1", "files dns myhostname", true)]
    [InlineData("", "files myhostname dns", false)]
    public void HostName_IsFound_IfResolvingItAsksTheDnsServer(string hosts, string sources, bool isFound)
    {
        Write("etc/hosts", hosts);
        Write("etc/nsswitch.conf", $"hosts: {sources}");

        Assert.Equal(isFound, new HostPitfalls(root.Path).FindUnlistedName("s1") is not null);
    }

    private void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(root.File(file))!);
        File.WriteAllText(root.File(file), text);
    }
}
