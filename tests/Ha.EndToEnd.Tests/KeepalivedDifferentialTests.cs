using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// Applies the same faults to two keepalived nodes, two HaAppliance nodes and both mixed pairs. Each pair must have
/// the same owners and the same notify calls, with their users and arguments.
/// </summary>
public abstract class KeepalivedDifferentialTests(ITestOutputHelper output, int weight, bool preempts)
    : KeepalivedScenario(output)
{
    private readonly Dictionary<HaNode, List<string>> expected = [];
    private HaNode owner = null!;

    [Theory]
    [InlineData("KK")]
    [InlineData("HH")]
    [InlineData("HK")]
    [InlineData("KH")]
    public void SameFaults_GiveTheSameOwnersAndNotifyCalls(string pair)
    {
        Prepare(pair, $"version 3\n advert_int 0.5\n {(preempts ? "" : "nopreempt")}\n {OneAddress}", weight);
        (expected[S1], expected[S2], owner) = ([], [], S1);
        Start(S1);
        Expect("first start", (S1, "BACKUP"), (S1, "MASTER"));
        Start(S2);
        WaitUntilJoined(S2);
        Expect("second start", (S2, "BACKUP"));

        var network = Cluster.Lab.Switch;
        if (weight == 0) Fault("script", FailScript, RecoverScript);
        else WeightedFailure();
        Fault("tracked link", static node => SetUplink(node, "down"), static node => SetUplink(node, "up"));
        Fault("own link", node => network.PortDown(node.Node), node => network.PortUp(node.Node));
        Fault("node", PowerOff, Reboot, state: null);
        Fault("daemon", StopProduct, StartProduct, state: "STOP");
    }

    private static void FailScript(HaNode node) => node.Node.Write(FailureFile, "");

    private static void RecoverScript(HaNode node) => node.Node.Run("rm", FailureFile);

    private static void SetUplink(HaNode node, string state) => node.Node.Run("ip", "link", "set", "far", state);

    // The lab takes the link down first, which the daemon must not be able to record.
    private static void PowerOff(HaNode node)
    {
        node.Node.Run("chmod", "o-w", NotifyLog);
        node.Node.Die();
    }

    private void Reboot(HaNode node)
    {
        node.Node.Boot();
        node.Node.Run("chmod", "o+w", NotifyLog);
        Start(node);
    }

    private void Fault(string name, Action<HaNode> begin, Action<HaNode> end, string? state = "FAULT")
    {
        var (victim, other) = (owner, owner = PeerOf(owner));
        begin(victim);
        Expect($"{name} down", (victim, state), (other, "MASTER"));
        end(victim);
        WaitUntilJoined(victim);
        if (preempts) owner = victim;
        // Long enough for a preemption that must not happen.
        else Last(3);
        Expect($"{name} up", (victim, "BACKUP"), (victim, preempts ? "MASTER" : null),
            (other, preempts ? "BACKUP" : null));
        WaitForOnlyOwner(owner);
    }

    private void WeightedFailure()
    {
        FailScript(S1);
        expected[S1].Add($"nobody own INSTANCE web BACKUP {PriorityOf(S1) + weight}");
        Expect("script down", (owner = S2, "MASTER"));
        RecoverScript(S1);
        Expect("script up", (owner = S1, "MASTER"), (S2, "BACKUP"));
    }

    private void Expect(string step, params (HaNode Node, string? State)[] calls)
    {
        foreach (var (node, state) in calls.Where(static call => call.State is not null))
            expected[node].Add($"nobody own INSTANCE web {state} {PriorityOf(node)}");
        var running = Cluster.Nodes.Where(static node => node.Node.IsRunning).ToList();
        Await(() => Owner == owner.Node.Name
            && running.TrueForAll(node => Notifications(node).Length >= expected[node].Count),
            () => $"{step}: {string.Join(" | ", running.SelectMany(Notifications))}");
        foreach (var node in running.Where(node => !expected[node].SequenceEqual(Notifications(node))))
            Assert.Fail($"{step} on {node.Node.Name}: {string.Join(" | ", Notifications(node))}\n{Cluster.Transcript}");
    }

    public sealed class WithoutWeight(ITestOutputHelper output)
        : KeepalivedDifferentialTests(output, 0, preempts: true);

    public sealed class WithWeight(ITestOutputHelper output) : KeepalivedDifferentialTests(output, -20, preempts: true);

    public sealed class WithNopreempt(ITestOutputHelper output)
        : KeepalivedDifferentialTests(output, 0, preempts: false);
}
