using Ha.Lab;

namespace Ha.Packages.Tests;

/// <summary>The packaged alert rules, evaluated by Prometheus itself.</summary>
public sealed class AlertRulesTests
{
    [Fact]
    public void DeadClusterBesideAnother_AndDeadApi_RaiseAlerts()
    {
        var cases = Path.Combine(PodmanMachine.Repository, "tests/Ha.Packages.Tests/prometheus-alerts.test.yml");

        var result = Command.Try(["promtool", "test", "rules", cases], limit: TimeSpan.FromMinutes(5));

        Assert.True(result.ExitCode == 0, result.Output + result.Error);
    }
}
