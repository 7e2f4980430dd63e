using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>The package of this product, installed and set up by the README's commands.</summary>
internal sealed class InstalledHaAppliance : InstalledSoftware
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(90);

    public override string Name => HaApplianceSoftware.Product;

    public override string Process => HaNode.AgentProcess;

    public override void Standby(LabNode node) => On(node).Run("ha-agent", "standby", "--no-wait");

    public override void Return(LabNode node) => On(node).Run("ha-agent", "online", "--wait");

    /// <summary>Clears the failure count, or the third failure would ban the node.</summary>
    public override void RepairHaproxy(LabNode node) => On(node).Run("ha-agent", "cleanup", "--wait");

    public override void FailBack(Laboratory lab)
    {
        LabClock.WaitUntil(() => IsSettled(lab), WaitTimeout, () => On(lab.S1).Try("ha-agent", "status").Output);
        if (lab.Vip.IsOnlyOn(lab.S1)) return;
        // A node that has just booted is no target until its peers have reached its ports.
        foreach (var node in lab.Nodes.Skip(1))
        {
            LabClock.WaitUntil(() => On(node).Try("ha-agent", "standby", "--wait").ExitCode == 0, WaitTimeout,
                () => On(node).Try("ha-agent", "status").Output);
        }

        foreach (var node in lab.Nodes.Skip(1)) Return(node);
    }

    public override bool IsSettled(Laboratory lab) => lab.Nodes.All(node =>
        On(node).Try("ha-agent", "status", "--json") is { Output: ['{', ..] json }
        && JsonSerializer.Deserialize(json, HaJson.Default.ClusterSnapshot) is
            { Transition: null, View: { } view } snapshot && view.Members.Length == lab.Nodes.Count
        && snapshot.Groups.All(static group => group.State == GroupState.Active));

    public void SetDeadtime(Laboratory lab, int seconds)
    {
        foreach (var node in lab.Nodes)
        {
            On(node).Run("sed", "-i", $"s/^deadtime .*/deadtime {seconds}/; s/^initdead .*/initdead {2 * seconds}/",
                "/etc/ha.d/ha.cf");
        }

        Restart(lab);
    }

    /// <summary>Waits until a failover would be early, which takes some seconds after each move.</summary>
    public void AwaitEarlyTakeover(Laboratory lab) => LabClock.WaitUntil(() =>
        JsonSerializer.Deserialize(On(lab.S1).Run("ha-agent", "status", "--json"), HaJson.Default.ClusterSnapshot) is
            { EarlyTakeover.Groups: [_, ..] }, WaitTimeout,
        () => On(lab.S1).Try("ha-agent", "status", "--verbose").Output);

    /// <summary>Restarts the agents, which makes them forget their false alarms.</summary>
    public void Restart(Laboratory lab)
    {
        foreach (var node in lab.Nodes)
        {
            On(node).Run("systemctl", "restart", Process);
            LabClock.WaitUntil(() => IsSettled(lab), WaitTimeout, () => On(node).Try("ha-agent", "status").Output);
        }
    }

    protected override void Install(Server server)
    {
        server.Install();
        var lab = server.Host.Lab;
        if (server.Host == lab.S1) return;
        var further = lab.Nodes.Skip(2).SelectMany(static node => new[] { "--peer", $"{node.Name}={node.Address}" });
        using var setup = server.Host == lab.S2
            ? On(lab.S1).Start(["ha-agent", .. ClusterFiles.SetupArguments, .. further])
            : On(lab.S1).Start("ha-agent", "setup", "--invite");
        server.Join(setup);
    }
}
