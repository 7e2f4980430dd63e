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
        On(lab.S2).Run("ha-agent", "standby", "--wait");
        Return(lab.S2);
    }

    public override bool IsSettled(Laboratory lab) => lab.Nodes.All(node =>
        On(node).Try("ha-agent", "status", "--json") is { Output: ['{', ..] json }
        && JsonSerializer.Deserialize(json, HaJson.Default.ClusterSnapshot) is
            { Transition: null, View.Members.Length: 2 } snapshot
        && snapshot.Groups.All(static group => group.State == GroupState.Active));

    /// <summary>Restarts the agents, which also makes them forget their false alarms.</summary>
    public void SetDeadtime(Laboratory lab, int seconds)
    {
        foreach (var node in lab.Nodes)
        {
            On(node).Run("sed", "-i", $"s/^deadtime .*/deadtime {seconds}/; s/^initdead .*/initdead {2 * seconds}/",
                "/etc/ha.d/ha.cf");
            On(node).Run("systemctl", "restart", Process);
            LabClock.WaitUntil(() => IsSettled(lab), WaitTimeout, () => On(node).Try("ha-agent", "status").Output);
        }
    }

    protected override void Install(Server server)
    {
        server.Install();
        var lab = server.Host.Lab;
        if (server.Host != lab.S2) return;
        using var setup = On(lab.S1).Start(["ha-agent", .. ClusterFiles.SetupArguments]);
        server.Join(setup);
    }
}
