using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Merges;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Service;

public sealed class InstallationFindingsTests
{
    [Fact]
    public void EnabledApiThatStaysSilent_IsReported_AndSoIsAnotherName()
    {
        using var folder = new TemporaryFolder();
        var (time, cluster) = (new VirtualTime(), ExampleCluster.Pair());
        var findings = new InstallationFindings(new(folder.Path, "", "", Node: null), time)
        {
            ApiUnit = folder.File("ha-api.service"),
        };
        File.WriteAllText(folder.File("nodeinfo"), cluster.Node);
        time.Run(TimeSpan.FromMinutes(2));
        Assert.Empty(findings.Find(cluster));

        File.WriteAllText(findings.ApiUnit, "");
        Assert.Empty(findings.Find(cluster));
        time.Run(TimeSpan.FromMinutes(2));
        Assert.Equal(ServiceFinding.ApiDown, Assert.Single(findings.Find(cluster)).Kind);

        File.Delete(folder.File("nodeinfo"));
        var withApi = cluster with { AlertSenders = [new(cluster.Node, 0, []) { IsRunning = true }] };
        Assert.Equal(ServiceFinding.HostRenamed, Assert.Single(findings.Find(withApi)).Kind);
    }
}
