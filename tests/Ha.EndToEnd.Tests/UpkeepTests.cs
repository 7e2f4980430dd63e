using System.Net;
using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

public sealed class UpkeepTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Passphrase = "kanarie of the backups";

    // It exists only in a node's mount namespace, and leaves the reboot to the test.
    private const string Systemctl = """
        #!/bin/sh
        case "$*" in
        *MainPID*ha-agent.service) pgrep --oldest --exact ha-agent ;;
        *ActiveState*ha-agent.service) echo active ;;
        *reboot) echo requested >/run/reboot ;;
        esac
        """;

    private static readonly TimerProfile Timers = TimerProfile.Setup with { Deadtime = "8", Initdead = "120" };

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task TwoRebootsAtOnce_TakeTurns_AndFailNoRequest()
    {
        Build(Timers, haproxy: ReferenceHaproxy.Setup);
        foreach (var node in Cluster.Lab.Nodes)
            node.Run("sed", "-i", "/^defaults/a option idle-close-on-response", "/etc/haproxy/haproxy.cfg");
        Cluster.StartAndServe();
        List<HaNode> waiting = [S1, S2];
        Assert.Equal(4, Cli(S1, "reboot").ExitCode);
        foreach (var node in waiting)
        {
            node.Node.Write("/run/systemd/system/fake", Systemctl, UnixFileMode.UserRead | UnixFileMode.UserExecute);
            node.Node.Run("mount", "--bind", "/run/systemd/system/fake", "/usr/bin/systemctl");
        }

        Assert.Equal(0, Cli(S1, "reboot", "--if-required").ExitCode);
        Assert.Empty(S1.Snapshot!.Operations);
        waiting.ForEach(static node => node.Node.Write("/run/reboot-required", ""));
        // Its one connection would hold up the drain for longer than the test waits.
        var keptAlive = Task.Run(() => Cluster.Lab.Client.Try(TimeSpan.FromMinutes(6), "curl", "-s", "--noproxy", "*",
            "--rate", "10/s", "-m", "2", "-o", "/dev/null", $"http://{Laboratory.VirtualAddress}/?[1-3000]"));
        var from = LabClock.Now;
        var commands = waiting.ToDictionary(
            static node => node, node => Task.Run(() => Cli(node, "reboot", "--if-required")));

        while (waiting.Count > 0)
        {
            WaitUntil(() => waiting.Exists(IsRebooting), "no node reboots");
            var node = Assert.Single(waiting, IsRebooting);
            waiting.Remove(node);
            node.StopAgent();
            // As in a real shutdown, SIGTERM can reach the command before it sees the agent leave.
            Assert.Contains((await commands[node]).ExitCode, (int[])[0, 143]);
            WaitUntil(() => node.Node.Processes(HaNode.AgentProcess).Count == 0, "the agent does not stop");
            node.Node.Die();
            node.Node.Boot();
            Assert.DoesNotContain(waiting, IsRebooting);
            node.StartAgent();
            WaitUntil(() => node.View(node.Node.Name) is { State: NodeState.Online, Mode: NodeMode.Active },
                "the node stays in standby");
        }

        Print($"{Probe.Recording.Records.Count(request => request.Start >= from)} requests");
        Assert.Empty(Probe.Recording.Broken(from));
        Assert.False(keptAlive.IsCompleted);

        static bool IsRebooting(HaNode node) => node.Node.Read("/run/reboot").Length > 0;
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void Doctor_FollowsBackupsAFirewallAndAcknowledgements()
    {
        BuildAndServe(Timers, haproxy: ReferenceHaproxy.Setup);
        foreach (var node in Cluster.Nodes) node.StartApi(node.InstallApiToken());
        using var api = new RestClient(S1.Node, HaNode.ApiToken);
        using var second = new RestClient(S2.Node, HaNode.ApiToken);
        foreach (var client in (RestClient[])[api, second])
            WaitUntil(() => client.TryGet("/health/ready")?.Status == HttpStatusCode.OK, "an API does not start");
        Assert.Equal(1, Cli(S1, "doctor").ExitCode);
        Assert.Equal(["receiver", "backup", "witness", "administrator"], Open().Select(static found => found.Id));

        S1.Node.Write("/run/passphrase", Passphrase);
        Assert.Equal(1, Cli(S1, "backup-schedule", "--passphrase-file", "/run/passphrase",
            "--copy-command", "rclone copy {file} missing:").ExitCode);
        WaitUntil(() => S1.Snapshot!.ServiceFindings.Any(static found => found.Kind == ServiceFinding.BackupFailed),
            "the failed copy is no problem");
        Assert.Equal(0, Cli(S1, "backup-schedule", "--copy-command", "rclone copy {file} /run/offsite").ExitCode);
        var copy = $"/run/offsite/{S1.Node.Run("ls", "/run/offsite").Trim()}";
        Assert.NotEqual(0, Cli(S1, "restore", copy, "--check").ExitCode);
        Assert.Equal(0, Cli(S1, "restore", copy, "--check", "--passphrase-file", "/run/passphrase").ExitCode);

        S2.Node.Run("nft", "add table inet filter; add chain inet filter input { type filter hook input priority 0; }; "
            + "add rule inet filter input iifname != lo tcp dport { 80, 8443 } drop");
        WaitUntil(() => Open().Count(static found => found.Kind == DoctorCheck.Firewall) == 2, "no port is blocked");
        Cli(S1, "doctor");
        foreach (var found in Open().Where(static found => found.Node == "s2")) S2.Node.Run("sh", "-c", found.Command!);
        WaitUntil(() => Open().TrueForAll(static found => found.Kind != DoctorCheck.Firewall), "a port stays blocked");

        Assert.Equal(4, Cli(S1, "doctor", "acknowledge", "witless").ExitCode);
        // The copy is on the node itself.
        Assert.Equal(["receiver", "backup", "witness", "administrator"], Open().Select(static found => found.Id));
        Assert.Equal(0, Cli(S2, "doctor", "acknowledge", "receiver", "backup", "witness", "administrator",
            "--reason", "a lab").ExitCode);
        Assert.Equal(0, Cli(S1, "doctor").ExitCode);
        var export = Cli(S1, "export").Output;
        Assert.Contains("a lab", export, StringComparison.Ordinal);
        Assert.DoesNotContain("kanarie", export + S1.Cli("events").Output + S1.Cli("config", "history").Output,
            StringComparison.Ordinal);
        Assert.Equal(0, Cli(S1, "doctor", "withdraw", "witness").ExitCode);
        Assert.Equal("witness", Assert.Single(Open()).Id);
        S1.Node.Write("/run/export.json", export);
        Assert.Equal(0, Cli(S1, "apply", "/run/export.json").ExitCode);
        Assert.Empty(Open());

        List<DoctorFinding> Open() =>
        [
            .. JsonSerializer.Deserialize(api.TryGet("/api/v1/doctor")!.Body, HaJson.Default.DoctorReport)!.Findings
                .Where(static found => found is { State: FindingState.Open, Kind: not DoctorCheck.Limits }),
        ];
    }

    private CommandResult Cli(HaNode node, params string[] arguments)
    {
        var result = node.Cli(arguments);
        Print($"{node.Node.Name}# {string.Join(' ', arguments)}: {result.ExitCode}\n{result.Output}{result.Error}");
        return result;
    }
}
