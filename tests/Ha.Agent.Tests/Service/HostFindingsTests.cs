using Ha.Agent.Monitoring.Incidents;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Service;

public sealed class HostFindingsTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly TestHost host = new();
    private readonly IncidentFile incidents;
    private readonly HostFindings findings;

    public HostFindingsTests()
    {
        incidents = new(folder.File("state"), folder.File("run"));
        findings = new("s1", () => [folder.File("absent"), folder.File("disk")], incidents)
        {
            Netfilter = Directory.CreateDirectory(folder.File("netfilter")).FullName,
        };
    }

    private List<string> Kinds => host.Run(() => findings.Find().Select(static finding => finding.Kind).ToList());

    public void Dispose()
    {
        incidents.Dispose();
        host.Dispose();
        folder.Dispose();
    }

    [Fact]
    public void FullDisk_IsAFinding_UntilSpaceIsFreed()
    {
        host.MountTinyDisk(Directory.CreateDirectory(folder.File("disk")).FullName, 1 << 20);
        host.Run(() => File.WriteAllBytes(folder.File("disk/large"), new byte[1 << 20]));
        Assert.Equal([ServiceFinding.DiskFull], Kinds);

        host.Run(() => File.Delete(folder.File("disk/large")));

        Assert.Empty(Kinds);
    }

    [Theory]
    [InlineData(949, false)]
    [InlineData(950, true)]
    public void ConntrackTable_IsAFinding_BeforeItDropsConnections(int entries, bool isFound)
    {
        File.WriteAllText(folder.File("netfilter/nf_conntrack_max"), "1000\n");
        File.WriteAllText(folder.File("netfilter/nf_conntrack_count"), $"{entries}\n");

        Assert.Equal(isFound, Kinds.Contains(ServiceFinding.ConntrackFull));
    }
}
