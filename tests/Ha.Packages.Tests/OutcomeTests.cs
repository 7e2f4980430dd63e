using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using static System.StringComparison;

namespace Ha.Packages.Tests;

/// <summary>Commands and the cluster's health report what became of the service, on the cluster of setup.</summary>
public sealed class OutcomeTests : PackageScenario
{
    private const string Config = "/etc/haproxy/haproxy.cfg";
    private const string DropIns = "/etc/systemd/system/haproxy.service.d";

    private string token = "";

    [Fact]
    public void CommandsAndHealth_FollowTheService()
    {
        BootCluster();
        token = S1.Run("cat", "/etc/ha-appliance/api-token").Trim();
        WaitUntilHealthy();

        CloneIsNoForeignGroup();
        FencingTokenIsValidOnBothNodes();
        DifferingFilesAreAWarning_AndTheLineIsShown();
        MissingFrontendIsAWarning();
        StandbyIsRejected_WhenTheOtherNodeCannotStartHaproxy();
        NodeFailureIsNotListed_OnceTheNodeIsBack();
    }

    private void CloneIsNoForeignGroup()
    {
        foreach (var kind in (string[])["foreign", "failback"]) S1.Run("ha-agent", "standby", "--kind", kind, "--wait");
        Eventually(() => S1.Placement() == "haproxy-clone: s1 s2 | vip: s1", S1.StatusText);
    }

    private void FencingTokenIsValidOnBothNodes()
    {
        var fencing = S1.Run("ha-api", "token", "--new", "--scope", "fencing", "--Api:RenewalSeconds=90").Trim();
        Assert.All([S1, S2], server => Assert.Equal(0, Get(server, "session", fencing).ExitCode));
    }

    private void DifferingFilesAreAWarning_AndTheLineIsShown()
    {
        var original = S2.Host.Read(Config);
        S2.Host.Write(Config, original + "    server web3 192.168.1.2:80 check\n");
        WaitForWarning("differ");
        Eventually(() => Get(S1, "haproxy/differences").Output.Contains("server web3", Ordinal),
            () => Get(S1, "haproxy/differences").ToString());
        S2.Host.Write(Config, original);
        WaitUntilHealthy();
    }

    private void MissingFrontendIsAWarning()
    {
        var original = S2.Host.Read(Config);
        S2.Host.Write(Config, original.Replace(Website, "\n", Ordinal));
        WaitForWarning("no frontend");
        S2.Host.Write(Config, original);
        WaitUntilHealthy();
    }

    // The files are valid and equal, so only the start itself reveals the fault.
    private void StandbyIsRejected_WhenTheOtherNodeCannotStartHaproxy()
    {
        S2.Shell($"mkdir -p {DropIns}; printf '[Service]\\nExecStartPre=/bin/false\\n' >{DropIns}/fail.conf");
        S2.Shell("systemctl daemon-reload; kill -KILL $(pidof haproxy)");
        WaitForWarning("s2");
        Eventually(() => S1.Events().Exists(static raised => raised.Kind == EventKind.GroupTriedAgain), S1.StatusText);

        var began = LabClock.Now;
        var standby = S1.Try("ha-agent", "standby", "--wait");

        Assert.True(standby.ExitCode == 4, standby.ToString());
        Assert.DoesNotContain(Lab.Vip.Ownership.Changes, change => change.At >= began);
        Assert.Contains("s2", standby.Error, Ordinal);
        WaitUntilServedBy(S1);
        S2.Shell($"rm -r {DropIns}; systemctl daemon-reload");
        S2.Run("ha-agent", "cleanup", "--no-wait");
        WaitUntilHealthy();
    }

    private void NodeFailureIsNotListed_OnceTheNodeIsBack()
    {
        string Status() => S1.Run("ha-agent", "status", "--verbose");
        var failed = DateTimeOffset.UtcNow;
        ClusterEvent? Decision() => S1.Events().Find(raised =>
            raised is { Kind: EventKind.AuthorityDecided, Node: "s1" } && raised.At >= failed);
        S2.Host.Die();
        Eventually(() => Status().Contains("nodeDead", Ordinal) && Decision() is not null, Status);
        Assert.Equal(EventSeverity.Info, Decision()!.Severity);
        Assert.DoesNotMatch(@"\(row \d|view \d", S1.Run("ha-agent", "events", "--verbose", "--limit", "200"));
        S2.Boot();
        WaitUntilHealthy();
        Eventually(() => Status() is var text && !text.Contains("nodeDead", Ordinal)
            && !text.Contains("authorityDecided", Ordinal), Status);
    }

    private void WaitUntilHealthy() => Eventually(
        () => Array.TrueForAll([S1, S2], server => (string?)Health(server)?["level"] == "well"), S1.StatusText);

    private void WaitForWarning(string cause) => Eventually(
        () => Health(S1) is { } health && (string?)health["level"] == "warning"
            && health["problems"]!.ToJsonString().Contains(cause, Ordinal)
            && !((string)health["sentence"]!).Contains("s2 is ready for failover", Ordinal),
        S1.StatusText);

    private JsonNode? Health(Server server) =>
        Get(server, "health") is { ExitCode: 0 } response ? JsonNode.Parse(response.Output) : null;

    private CommandResult Get(Server server, string route, string? bearer = null) =>
        server.Try("curl", "--insecure", "--silent", "--fail-with-body", "--max-time", "30",
            "--oauth2-bearer", bearer ?? token, $"https://127.0.0.1:8443/api/v1/{route}");
}
