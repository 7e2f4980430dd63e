namespace Ha.Core.Policy.Working;

/// <summary>The nodes' reports of one resource. Only the history reader writes it, before placement.</summary>
internal sealed class ResourceReports(int nodes)
{
    /// <summary>By node index: whether there is any report.</summary>
    public bool[] From { get; } = new bool[nodes];

    /// <summary>By node index: whether the reports show if the resource is running.</summary>
    public bool[] Known { get; } = new bool[nodes];

    public List<NodeView> OtherAgentOn { get; } = [];

    public bool StartPending { get; set; }

    /// <summary>The node with a pending operation, if any.</summary>
    public NodeView? PendingOn { get; set; }

    /// <summary>Active recurring monitors.</summary>
    public List<(NodeView Node, OperationRecord Record)> Monitors { get; } = [];

    /// <summary>Monitors whose failure has expired.</summary>
    public List<(NodeView Node, OperationRecord Record)> Expired { get; } = [];

    /// <summary>Operations since the last start, which record the parameters in effect.</summary>
    public List<(NodeView Node, OperationRecord Record)> SinceStart { get; } = [];
}
