namespace Ha.Core.Engine.Transport;

/// <summary>The machines that send under the name of a node and are not that node, at most one for each name.</summary>
internal sealed class KnownCopies(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events)
{
    private readonly (UInt128 Source, MonotonicTime LastReceived)[] copies =
        new (UInt128, MonotonicTime)[options.Nodes.Length];

    /// <summary>For the report, because a copy does not send to the node that it was copied from.</summary>
    public ImmutableArray<NodeCopy>? Own => !Array.Exists(copies, static copy => copy.Source != 0) ? null
        : [.. copies.Index().Where(static copy => copy.Item.Source != 0)
            .Select(copy => new NodeCopy(nodes.NameOf(copy.Index), DuplicateNames.Text(copy.Item.Source)))];

    /// <summary>The address of a node's copy, as this node or a peer sees it; null if there is none.</summary>
    public string? AddressOf(string node) => nodes.Peers.SelectMany(static peer => peer.Report?.Copies ?? [])
        .Concat(Own ?? []).LastOrDefault(copy => copy.Node == node)?.Address;

    public void Note(int node, UInt128 source)
    {
        var known = copies[node].Source;
        if (source == 0 || (known != 0 && known != source)) return;
        copies[node] = (source, step.At);
        if (known != 0) return;
        Report(node, EventSeverity.Error,
            DuplicateNodeMessages.DuplicateNodeRejected(nodes.NameOf(node), DuplicateNames.Text(source)));
    }

    /// <summary>A machine that has been accepted as the node is no copy.</summary>
    public void NoteAccepted(int node, UInt128 source)
    {
        if (source != 0 && copies[node].Source == source) Forget(node);
    }

    /// <summary>initdead rather than deadtime, so that a pause of the copy does not end its warning.</summary>
    public void ForgetSilent()
    {
        for (var node = 0; node < copies.Length; node++)
        {
            if (copies[node].Source != 0 && step.At - copies[node].LastReceived > options.Initdead) Forget(node);
        }
    }

    private void Forget(int node)
    {
        Report(node, EventSeverity.Info,
            DuplicateNodeMessages.DuplicateNodeGone(nodes.NameOf(node), DuplicateNames.Text(copies[node].Source)));
        copies[node] = default;
    }

    private void Report(int node, EventSeverity severity, Message message)
    {
        step.RequestReport();
        events.Emit(EventKind.DuplicateNode, severity, nodes.NameOf(node), message);
    }
}
