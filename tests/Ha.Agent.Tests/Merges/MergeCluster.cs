using System.Text;
using Ha.Agent.Tests.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Merges;

/// <summary>What a node keeps while its agent does not run.</summary>
internal sealed class MergeHost(string name, ConfigurationHistory history)
{
    public string Name => name;

    public SimulatedMachine Machine { get; } = new(name);

    public ConfigurationHistory Written { get; set; } = history;

    public uint Generation { get; set; }

    /// <summary>The running agent; null while the host is off.</summary>
    public MergeAgent? Agent { get => field is { IsRunning: true } ? field : null; set; }
}

/// <summary>Hosts with the real engine, rollouts, services and merges, in virtual time. A seed decides all delays.
/// </summary>
internal sealed class MergeCluster
{
    public const string Vip = "192.0.2.100";

    private static readonly ConfigurationDocument Warm = ConfigurationText.Read("""
        { "version": { "epoch": 2, "update": 0 }, "options": { "noQuorumPolicy": "ignore" },
          "resources": [ { "id": "lb", "type": "builtin:haproxy" },
            { "id": "vip", "type": "builtin:vip", "parameters": { "address": "192.0.2.100" } } ],
          "clones": [ { "id": "lbs", "resource": "lb" } ],
          "colocations": [ { "id": "together", "resource": "vip", "with": "lbs" } ] }
        """u8);

    private readonly StringBuilder log = new();

    /// <param name="original">A host whose disk all hosts begin with. None runs yet.</param>
    public MergeCluster(int size, int seed, IssuedCertificates certificates, MergeHost? original = null)
    {
        (Random, Certificates) = (new((ulong)seed), certificates);
        var history = original?.Written ?? ConfigurationHistory.Empty.Adopt(Warm, "setup", Time.Cluster.Wall, "");
        Hosts = [.. Enumerable.Range(1, size).Select(number => new MergeHost($"s{number}", history))];
        Facts = new([.. Hosts.Select(static host => host.Name)], TimeSpan.FromSeconds(2.5), TimeSpan.FromSeconds(1));
        if (original is null) return;
        foreach (var host in Hosts)
        {
            host.Machine.CopyDiskOf(original.Machine);
            host.Generation = original.Generation;
        }
    }

    public VirtualTime Time { get; } = new();

    public SplitMix64 Random { get; }

    public IssuedCertificates Certificates { get; }

    public List<MergeHost> Hosts { get; }

    public ClusterFacts Facts { get; }

    /// <summary>Whether the agents store a pending migration of the services.</summary>
    public bool Migrates { get; set; }

    public int LossPercent { get; set; }

    /// <summary>Whether all hosts run, agree on everything and have nothing left to do.</summary>
    public bool HasConverged => Hosts.TrueForAll(host => host.Agent is { IsSettled: true } agent
        && agent.Editor.History.Current!.Hash == Hosts[0].Written.Current!.Hash
        && agent.Set.Head?.Hash == Hosts[0].Agent!.Set.Head?.Hash);

    public MergeHost HostOf(PlanStep step) => Hosts.Single(host => host.Name == step.Node);

    public void Inject(PlanStep fault)
    {
        var host = HostOf(fault);
        var machine = host.Machine;
        Note($"{fault}");
        switch (fault.Kind)
        {
            case StepKind.Start when host.Agent is null: Start(host); break;
            case StepKind.Isolate: machine.Side = Hosts.IndexOf(host) + 1; break;
            case StepKind.Connect: machine.Side = 0; break;
            case StepKind.Heal: Heal(); break;
            case StepKind.Crash: machine.PowerOff(); break;
            case StepKind.LosePowerInWrite: machine.WritesUntilPowerLoss = fault.Number(0); break;
            case StepKind.FillDisk: machine.IsFull = true; break;
            case StepKind.FreeDisk: machine.IsFull = false; break;
            case StepKind.LosePackets: LossPercent = 10; break;
            case StepKind.Swap:
                // The stale hosts never meet this one.
                var stale = Hosts.FindAll(static other => other.Agent is null);
                machine.PowerOff();
                stale.ForEach(Start);
                break;
        }
    }

    public void Start(MergeHost host) => (host.Agent = new MergeAgent(this, host)).Start();

    public void Heal()
    {
        LossPercent = 0;
        foreach (var host in Hosts)
        {
            (host.Machine.Side, host.Machine.IsFull, host.Machine.WritesUntilPowerLoss) = (0, false, int.MaxValue);
            if (host.Agent is null) Start(host);
        }
    }

    public void Converge()
    {
        // A merge that a fault has rejected looks like a conflict until its retry, 30 s later.
        bool IsMerging() => Hosts.Exists(static host => host.Agent!.Set.Head?.IsMerging == true);
        for (var second = 0; second < 300 && (second == 0 || !HasConverged || (second < 35 && IsMerging())); second++)
            Run(1000);
        Assert.True(HasConverged, $"the nodes do not converge: {string.Join("; ", Hosts.Select(one => one.Agent))}");
    }

    public void Run(int milliseconds) => Time.Run(TimeSpan.FromMilliseconds(milliseconds));

    public TimeSpan Delay(int maxMs) => TimeSpan.FromMicroseconds(Random.Next(100, maxMs * 1000));

    /// <summary>Delivers a packet to the agent that runs when it arrives, unless it is lost.</summary>
    public void Send(MergeHost from, MergeHost to, Action<MergeAgent> receive)
    {
        if (from.Machine.Side != to.Machine.Side || Random.Chance(LossPercent, 100)) return;
        Time.At(Time.Now + TimeSpan.FromMilliseconds(1), () =>
        {
            if (to.Agent is { } agent) receive(agent);
        });
    }

    public void Note(string line) => log.Append(Time.Now.Microseconds / 1000).Append(' ').AppendLine(line);

    public void Note(ClusterEvent raised)
    {
        if (raised.Kind is EventKind.ConfigurationAdopted or EventKind.ConfigurationConflict or EventKind.CommandFailed
            or EventKind.FilesDiffer) Note($"  {raised.Node}: {raised.Sentence}");
    }

    public void Note(MergeHost host, ClusterInput input)
    {
        if (input is ShellReported report) Note($"  {host.Name}: {report.Message.Text}");
    }

    public override string ToString() => log.ToString();
}
