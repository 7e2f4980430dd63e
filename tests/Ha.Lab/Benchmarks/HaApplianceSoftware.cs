using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>This project.</summary>
/// <param name="haproxy">What HAProxy is.</param>
internal sealed class HaApplianceSoftware(ReferenceHaproxy haproxy = ReferenceHaproxy.Script) : IClusterSoftware
{
    /// <summary>What the tables call it.</summary>
    internal const string Product = "HaAppliance";

    private readonly Dictionary<LabNode, HaNode> nodes = [];

    public string Name => Product;

    public string Process => HaNode.AgentProcess;

    public IReadOnlyDictionary<string, string> Folders => Programs.Published;

    public void Install(LabNode node, TimerProfile timers)
    {
        ClusterFiles.Install(node, timers);
        ClusterFiles.UseConfiguration(node, haproxy);
    }

    public void Start(LabNode node)
    {
        nodes[node] = new HaNode(node);
        nodes[node].StartAgent();
    }

    public void Stop(LabNode node) => nodes[node].StopAgent();

    public bool HasStopped(LabNode node) => node.Processes(Process).Count == 0;

    public void Standby(LabNode node) => Command(node, CommandKind.Standby);

    public void Return(LabNode node) => Command(node, CommandKind.Online);

    /// <summary>Forgets failures, or the third one would ban the node.</summary>
    public void RepairHaproxy(LabNode node) => Command(node, CommandKind.Cleanup);

    public bool IsSettled(Laboratory lab) => lab.Nodes.All(n =>
        nodes[n].Snapshot is { Transition: null, View: { } view } && view.Members.Length == lab.Nodes.Count);

    private static void Command(LabNode node, CommandKind kind)
    {
        var response = ControlClient.Command(node, new OperatorCommand
        {
            Id = Guid.NewGuid().ToString("N"),
            Kind = kind,
            Node = node.Name,
            Actor = "benchmark",
            Reason = "measurement",
        });
        if (response.Rejection is { } rejection)
        {
            throw new InvalidOperationException($"{kind} {node.Name} was rejected: {rejection.Detail}");
        }
    }
}
