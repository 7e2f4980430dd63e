using Ha.Core.Contracts;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Troubles;

/// <summary>The rollout that accompanies a fault.</summary>
internal enum RolloutScenario
{
    /// <summary>It must succeed.</summary>
    Valid,

    /// <summary>It has a syntax error, which must be reported with its file and line.</summary>
    Invalid,

    /// <summary>It starts during the fault, and must fail with the name of an affected node.</summary>
    Obstructed,

    /// <summary>The fault begins while it runs, so either version may result.</summary>
    Interrupted,
}

/// <summary>
/// Runs the rollout of one fault. No HAProxy may serve parts of two versions, and afterwards all disks, all HAProxy
/// processes and the client must have the one version that matches the reported outcome.
/// </summary>
internal sealed class RolloutTrial : IDisposable
{
    private readonly Trouble trouble;
    private readonly RingCluster at;
    private readonly Releases releases;
    private readonly LoadBalancerClient client;
    private readonly List<ReleaseWatch> watches;
    private Rollout? rollout;

    internal RolloutTrial(Trouble trouble, RingCluster at)
    {
        (this.trouble, this.at, releases) = (trouble, at, at.ManageFiles());
        var lab = at.Cluster.Lab;
        client = new LoadBalancerClient(Nodes[trouble.Number % Nodes.Count]);
        watches = [new(lab.Client, lab.Topology.VirtualAddress, 80),
            .. Nodes.Select(node => new ReleaseWatch(node, "127.0.0.1", RingCluster.CheckPort))];
    }

    private IReadOnlyList<LabNode> Nodes => at.Cluster.Lab.Nodes;

    private RolloutScenario? Scenario => trouble.Kind.Rollout;

    /// <summary>Starts a rollout that is to be interrupted, and returns when the fault must begin.</summary>
    internal void BeforeFault()
    {
        if (Scenario != RolloutScenario.Interrupted) return;
        rollout = client.Start(releases.ValidChange);
        LabClock.Pause(releases.RolloutDuration * trouble.RolloutPercent / 100);
    }

    /// <summary>Runs any other rollout while the fault lasts, and returns the violations.</summary>
    internal List<string> DuringFault(IReadOnlyList<Patient> patients)
    {
        var violations = new List<string>();
        if (Scenario != RolloutScenario.Interrupted)
        {
            var from = LabClock.Now;
            rollout = client.WaitForEnd(
                client.Start(Scenario == RolloutScenario.Invalid ? releases.InvalidChange : releases.ValidChange));
            if (!IsExpected(rollout, patients))
                violations.Add($"unexpected outcome: {LoadBalancerClient.Describe(rollout)}");
            if (at.Probe.Recording.Broken(from).Count is > 0 and var failed)
                violations.Add($"{failed} requests failed during the rollout");
        }
        violations.AddRange(Nodes
            .Where(node => node.IsRunning && !LabClock.Holds(() => releases.OnDisk(node) is not null, Course.Recovery))
            .Select(node => $"{node.Name} has no whole version on disk during the fault"));
        return violations;
    }

    /// <summary>Waits until the recovered cluster has converged, and returns the violations.</summary>
    internal List<string> AfterRecovery()
    {
        List<string> violations = [];
        FileSet? set = null;
        LabClock.Holds(() => (violations = [.. CheckConvergence(set = client.Set())]).Count == 0,
            Course.Recovery * 2, TimeSpan.FromMilliseconds(100));
        string[] whole = [Releases.Header(releases.Current), Releases.Header(releases.Next)];
        violations.AddRange(watches.SelectMany(watch => watch.Seen.Except(whole)
            .Select(mixed => $"{watch.From.Name} was served parts of two versions: {mixed}")));
        if (violations.Count == 0) releases.SetCurrent(releases.OnDisk(Nodes[0])!, set!.Version);
        return violations;
    }

    public void Dispose() => watches.ForEach(static watch => watch.Dispose());

    private bool IsExpected(Rollout ended, IReadOnlyList<Patient> patients) => Scenario switch
    {
        RolloutScenario.Invalid => ended.State == RolloutState.Rejected && ended.Errors.Any(
            error => error.Path == LoadBalancerClient.HaproxyFile && error.Line == releases.InvalidLine),
        RolloutScenario.Obstructed => ended.State != RolloutState.Succeeded
            && ended.Errors.Any(error => patients.Any(patient => patient.Node.Name == error.Node)),
        _ => ended.State == RolloutState.Succeeded,
    };

    private IEnumerable<string> CheckConvergence(FileSet? set)
    {
        if (set is null || releases.OnDisk(Nodes[0]) is not { } color)
        {
            yield return $"{Nodes[0].Name} has no whole version: {client.Describe()}";
            yield break;
        }
        foreach (var node in Nodes)
        {
            foreach (var difference in InstalledFiles.Check(node, set)) yield return difference;
            var peer = new LoadBalancerClient(node);
            if (peer.Set() is not { Conflict: null } reported || reported.Version != set.Version
                || reported.Nodes.Any(static member => member.State != FileSetState.Current))
                yield return $"the nodes have not converged: {peer.Describe()}";
        }
        foreach (var watch in watches.Where(watch => watch.Latest != Releases.Header(color)))
            yield return $"{watch.From.Name} is served '{watch.Latest}', but the files are {color}";

        // A crash may lose the record of a rollout, but a reported outcome must be true.
        if (client.Find(rollout!) is { State: var state }
            && (state == RolloutState.Running || (state == RolloutState.Succeeded) != (color == releases.Next)))
            yield return $"the rollout of {releases.Next} is {state}, but the files are {color}";
    }
}
