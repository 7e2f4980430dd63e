using Ha.Core.Policy.Rules;

namespace Ha.Core.Policy.Working;

/// <summary>The state of a node during planning.</summary>
internal sealed class NodeView
{
    private readonly SortedDictionary<string, string> attributes;

    public NodeView(NodeModel model, int index, DateTimeOffset now)
    {
        Model = model;
        Index = index;
        var own = new RuleContext { Now = now, Attribute = OwnAttribute };
        attributes = AttributeSets.Resolve(model.TransientAttributes, own);
        foreach (var (name, value) in AttributeSets.Resolve(model.Attributes, own)) attributes.TryAdd(name, value);
        Standby = Flag("standby");
        Maintenance = Flag("maintenance");
        Terminate = attributes.TryGetValue("terminate", out var text)
            && (Values.Boolean(text) ?? (long.TryParse(text, out var since) && since > 0));
    }

    public NodeModel Model { get; }

    public int Index { get; }

    public string Name => Model.Name;

    /// <summary>Whether the node accepts actions.</summary>
    public bool Online { get; set; }

    /// <summary>Whether the node must be fenced before its resources can start elsewhere.</summary>
    public bool Unclean { get; private set; }

    public Message UncleanReason { get; private set; } = Message.None;

    /// <summary>Whether it is about to join.</summary>
    public bool Pending { get; set; }

    public bool Standby { get; set; }

    public bool Maintenance { get; }

    /// <summary>Whether its fencing was requested.</summary>
    public bool Terminate { get; }

    /// <summary>Whether this plan fences it.</summary>
    public bool Fenced { get; set; }

    /// <summary>Whether a fence device runs on the node with outdated parameters.</summary>
    public bool HasOtherFenceDevice { get; set; }

    /// <summary>The number of resources that this plan has assigned to the node.</summary>
    public int Assigned { get; set; }

    public bool CanRun => Online && !Unclean && !Pending && !Standby && !Model.ShuttingDown && !Maintenance;

    /// <summary>The state that keeps all resources away; null when the node can run them.</summary>
    public NodeReason? Obstacle =>
        CanRun ? null
        : !Online && Model.WhyAbsent is { } absence ? new NodeReason(NodeReasonKind.Absent, Detail: absence)
        : !Online ? new NodeReason(Unclean ? NodeReasonKind.Unreachable : NodeReasonKind.NotMember)
        : Unclean ? new NodeReason(NodeReasonKind.Unclean) { Evidence = UncleanReason }
        : new NodeReason(Pending ? NodeReasonKind.NotJoined
            : Standby ? NodeReasonKind.Standby
            : Model.ShuttingDown ? NodeReasonKind.ShuttingDown
            : NodeReasonKind.Maintenance);

    /// <summary>Whether the node's resources are checked against the configuration.</summary>
    public bool IsTidied => Online && !Unclean && (Maintenance || CanRun);

    public void MarkUnclean(UncleanCause cause) => MarkUnclean(NodeReasonMessages.PlacementUncleanNode(cause));

    public void MarkUnclean(Message reason)
    {
        if (Unclean) return;
        Unclean = true;
        UncleanReason = reason;
    }

    public string? Attribute(string name) => OwnAttribute(name) ?? attributes?.GetValueOrDefault(name);

    private string? OwnAttribute(string name) => name switch
    {
        "#uname" => Model.Name,
        "#id" => Model.Id,
        "#kind" => "cluster",
        "#is_dc" => Model.IsCoordinator ? "true" : "false",
        _ => null,
    };

    private bool Flag(string name) => attributes.TryGetValue(name, out var text) && Values.Boolean(text) == true;
}
