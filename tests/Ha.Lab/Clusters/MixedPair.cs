using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Lab.Clusters;

/// <summary>
/// The reference cluster while it changes over: each node runs a real Heartbeat 3.0.6 or this product, and a client
/// asks for the service all the time.
/// </summary>
public sealed class MixedPair : IDisposable
{
    private static readonly TimerProfile Timers = new("mixed", "200ms", "2000ms", "1000ms", "10000ms");
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(120);

    private readonly Dictionary<LabNode, HaNode> ours = [];
    private readonly Dictionary<LabNode, HeartbeatPeer> heartbeats = [];

    /// <summary>Builds the pair; nothing is started.</summary>
    /// <param name="autoFailback"><c>auto_failback</c> of both; null: no such line.</param>
    /// <param name="authkeys">Text of authkeys; null: the seed's.</param>
    /// <param name="medium">Medium line for both; null: the seed's ucast.</param>
    /// <param name="haresources">Text of haresources; null: the seed's.</param>
    public MixedPair(string? autoFailback = "on", string? authkeys = null, string? medium = null,
        string? haresources = null)
    {
        Lab = new Laboratory(Programs.Published);
        foreach (var node in Lab.Nodes)
        {
            node.Boot();
            ClusterFiles.Install(node, Timers);
            ClusterFiles.Set(node, "respawn", null);
            ClusterFiles.Set(node, "ping", null);
            ClusterFiles.Set(node, "auto_failback", autoFailback);
            if (authkeys is not null) ClusterFiles.UseKeys(node, authkeys);
            if (medium is not null) ClusterFiles.UseMedia(node, medium);
            if (haresources is not null) node.Write("/etc/ha.d/haresources", haresources);
        }
        Probe = new Probe(Lab);
    }

    /// <summary>The lab.</summary>
    public Laboratory Lab { get; }

    /// <summary>The client.</summary>
    public Probe Probe { get; }

    /// <summary>The node that haresources name.</summary>
    public LabNode S1 => Lab.S1;

    /// <summary>The other node.</summary>
    public LabNode S2 => Lab.S2;

    /// <summary>This product on a node.</summary>
    public HaNode Ours(LabNode node) => ours[node];

    /// <summary>Heartbeat on a node.</summary>
    public HeartbeatPeer Heartbeat(LabNode node) => heartbeats[node];

    /// <summary>
    /// Starts Heartbeat. Its number of lives goes on from this product's, as
    /// docs/getting-started/migrating-from-heartbeat.md says.
    /// </summary>
    public void StartHeartbeat(LabNode node)
    {
        if (ours.Remove(node))
            node.Write("/var/lib/heartbeat/hb_generation", node.Read("/var/lib/ha-appliance/generation"));
        (heartbeats[node] = new HeartbeatPeer(node)).Start();
    }

    /// <summary>Starts this product.</summary>
    public void StartOurs(LabNode node)
    {
        heartbeats.Remove(node);
        (ours[node] = new HaNode(node)).StartAgent();
    }

    /// <summary>Stops what runs on a node, as an operator does.</summary>
    public void Stop(LabNode node)
    {
        if (heartbeats.TryGetValue(node, out var heartbeat))
        {
            heartbeat.Stop();
            WaitUntil(() => heartbeat.HasEnded, $"Heartbeat on {node.Name} did not exit");
            return;
        }
        ours[node].StopAgent();
        WaitUntil(() => node.Processes(HaNode.AgentProcess).Count == 0, $"the agent on {node.Name} did not exit");
    }

    /// <summary>Waits until a node answers the client, alone holds the address, and both sides are at rest.</summary>
    public void WaitUntilServedBy(LabNode node) => WaitUntil(
        () => Lab.Vip.IsOnlyOn(node) && Probe.LastNode == node.Name
            && LabClock.Milliseconds(Probe.LastAnswer, LabClock.Now) < 300
            && heartbeats.Values.All(one => one.HasEnded || one.Resources is not ("" or "transition")),
        $"{node.Name} is not serving; the virtual IP is on {string.Join(" and ", Lab.Vip.Holders)}");

    /// <summary>Neither kind is starting or moving anything on a machine that runs.</summary>
    public bool IsAtRest => Lab.Nodes.Where(node => node.IsRunning).All(node =>
        heartbeats.TryGetValue(node, out var heartbeat)
            ? heartbeat.HasEnded || heartbeat.Resources is not ("" or "transition")
            : node.Processes(HaNode.AgentProcess).Count == 0
                || Ours(node).Snapshot is { Transition: null, View: not null });

    /// <summary>Gives an operator's command to this product on a node, again while the other side is busy.</summary>
    public void Command(LabNode node, params string[] command) => WaitUntil(
        () => ours[node].Cli([.. command, "--no-wait"]).ExitCode == 0,
        $"ha-agent {string.Join(' ', command)} was rejected");

    /// <summary>Gives Heartbeat a command that moves the address to a node.</summary>
    public void Move(LabNode to, Action command)
    {
        Report(command, () => Lab.Vip.IsOnlyOn(to), $"the virtual IP did not move to {to.Name}");
        WaitUntilServedBy(to);
    }

    /// <summary>
    /// Gives Heartbeat a command. It comes by a pipe that Heartbeat's own scripts write to as well, and is lost when
    /// they do so at the same moment: it is given again after a while.
    /// </summary>
    public void Report(Action command, Func<bool> isDone, string otherwise)
    {
        long given = 0;
        WaitUntil(() =>
        {
            if (isDone()) return true;
            if (given != 0 && LabClock.Milliseconds(given, LabClock.Now) < 15_000) return false;
            command();
            given = LabClock.Now;
            return false;
        }, otherwise);
    }

    /// <summary>Waits, and tells what both sides saw when it was in vain.</summary>
    public void WaitUntil(Func<bool> condition, string otherwise) => WaitUntil(condition, () => otherwise);

    /// <summary>The same, with a description that is made when it was in vain.</summary>
    public void WaitUntil(Func<bool> condition, Func<string> otherwise) => LabClock.WaitUntil(condition, Soon,
        () => $"{otherwise()}\n{string.Join('\n', ours.Values.Select(one => one.Transcript))}\n"
            + string.Join('\n', heartbeats.Values.Select(one => one.Log)));

    /// <inheritdoc/>
    public void Dispose()
    {
        Probe.Dispose();
        Lab.Dispose();
    }
}
