using System.Globalization;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Troubles;

namespace Ha.Packages.Tests.Reachability;

/// <summary>
/// The virtual IP is where clients can reach it, whatever happens to the firewall or the network of one host.
/// <c>./test.sh reachability</c> runs more cases (docs/internals/test-lab.md).
/// </summary>
public sealed class ReachabilityTests(ITestOutputHelper output) : PackageScenario(nodes: 3)
{
    private const string FarClient = "10.0.2.10", FarGateway = "10.0.2.1";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void UfwOnTheStandby_MovesNothing_AndOnTheOwner_MovesTheAddress() =>
        Check(ClusterShape.Pair, [new(HostFault.Ufw, StrikesOwner: false), new(HostFault.Ufw, StrikesOwner: true)]);

    [Fact]
    public void WrongGatewayOnTheOwner_MovesTheAddress_AndAfterABootKeepsItAway() => Check(ClusterShape.Pair,
    [
        new(HostFault.WrongGateway, StrikesOwner: true), new(HostFault.WrongGateway, StrikesOwner: true, AtBoot: true),
    ]);

    [Fact]
    public void FirewallAdmitsSomeClients_OnlyThatOfTheOwnerMovesTheAddress() => Check(ClusterShape.Pair,
    [
        new(HostFault.OnePort, StrikesOwner: false), new(HostFault.OnePort, StrikesOwner: true),
        new(HostFault.OnePortEverywhere, StrikesOwner: false), new(HostFault.OnePortEverywhere, StrikesOwner: true),
        new(HostFault.LargePackets, StrikesOwner: true),
    ]);

    [Fact]
    public void ForwardChainDropsClients_OnlyThatOfTheOwnerMovesTheAddress() => Check(ClusterShape.Pair,
        [new(HostFault.ForwardChain, StrikesOwner: false), new(HostFault.ForwardChain, StrikesOwner: true)]);

    // The owner then announces its address instead of asking for its peers, so one of them cannot send to it.
    [Fact]
    public void OwnerOfThreeAnswersNoArp_JustAfterAStandbyHasReturned_TheAddressMoves() => Check(ClusterShape.Three,
        Enumerable.Repeat<ReachabilityCase[]>(
            [new(HostFault.Arp("inbound"), StrikesOwner: false), new(HostFault.Arp("outbound"), StrikesOwner: true)], 4)
            .SelectMany(static pair => pair));

    [Theory]
    [InlineData(nameof(ClusterShape.Pair))]
    [InlineData(nameof(ClusterShape.Witness))]
    [InlineData(nameof(ClusterShape.Three))]
    public void SeededFaults_MoveNothingWhileTheOwnerServes_AndOtherwiseFailOverInTime(string cluster)
    {
        var (shape, seed) = (Enum.Parse<ClusterShape>(cluster), Setting("HA_REACHABILITY_FROM", 1));
        output.WriteLine($"seed {seed}");
        Check(shape, ReachabilityCase.Draw(shape, (ulong)seed, Setting("HA_REACHABILITY_CASES", 3)));
    }

    private static int Setting(string name, int usual) => Environment.GetEnvironmentVariable(name) is { } text
        ? int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture) : usual;

    private void Check(ClusterShape shape, IEnumerable<ReachabilityCase> cases)
    {
        using var servers = new WebServers(Lab);
        using var pauses = new MachinePauses();
        var nodes = SetUp(shape);
        var far = new LabHost(Lab, "far", FarClient);
        List<string> failures = [];
        try
        {
            ConnectBehindGateway(far);
            var trial = new ReachabilityTrial(shape, nodes, [Lab.Client, far], pauses);
            foreach (var plan in cases)
            {
                List<string> broken = [];
                var seen = "not completed";
                if (Record.Exception(() => seen = Run(trial, plan, broken)) is { } failure) broken.Add(failure.Message);
                var line = $"{(broken is [] ? "ok    " : "FAILED")} {shape}, {plan}: "
                    + string.Join("; ", broken.Append(seen)).ReplaceLineEndings(" ");
                output.WriteLine(line);
                if (broken is []) continue;
                failures.Add(line);
                Ring.SaveReport($"reachability-{shape}-{failures.Count}",
                    [line, .. nodes.Select(static node => node.Diagnostics())]);
            }
        }
        finally
        {
            far.Unplug();
        }

        Assert.True(failures is [], string.Join('\n', failures));

        string Run(ReachabilityTrial trial, ReachabilityCase plan, List<string> broken)
        {
            if (trial.BecomesReady()) return trial.Run(plan, broken);
            // What an earlier case has left behind must not fail this one.
            foreach (var node in nodes.Where(static node => node.Host.IsRunning)) node.Host.Die();
            foreach (var node in nodes) node.Boot();
            Assert.True(trial.BecomesReady(), $"the cluster is not ready after a reboot: {S1.StatusText()}");
            return trial.Run(plan, broken);
        }
    }

    private Server[] SetUp(ClusterShape shape)
    {
        var s3 = new Server(Lab.Nodes[2]);
        Server[] all = [S1, S2, s3];
        Parallel.Invoke(BootCluster, () =>
        {
            if (shape == ClusterShape.Pair) return;
            s3.Boot();
            if (shape == ClusterShape.Three) s3.Run("systemctl", "enable", "--now", "--quiet", "haproxy");
            s3.Install();
        });
        WaitUntilReadyForFailover(S2);
        S1.Run("ha-agent", "service", "add", "site", "--listen", $"{Laboratory.VirtualAddress}:{HostFault.ServicePort}",
            "--host", "site.test", "--server", WebServers.Address(1), "--wait");
        if (shape == ClusterShape.Witness) Follow("witness.md", "Add a witness");
        if (shape == ClusterShape.Three) Follow("routine-tasks.md", "Add a node");
        return shape == ClusterShape.Three ? all : Both;

        void Follow(string page, string title) => new RecipeRunner(
            (node, line) => all.Single(server => server.Host.Name == node).Start("bash", "-c", line),
            static _ => Assert.Fail("no reboot is needed"), static _ => { }).Run(Recipe.Read(
                File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "docs/operating", page)), title));
    }

    private void ConnectBehindGateway(LabHost client)
    {
        client.PlugInto(Lab.Gateway.Namespace);
        Lab.Gateway.Run("sh", "-ec", $"ip address add {FarGateway}/24 dev {client.Port}; "
            + $"ip link set {client.Port} up; sysctl -q net.ipv4.ip_forward=1");
        client.Run("ip", "route", "add", "default", "via", FarGateway);
    }
}
