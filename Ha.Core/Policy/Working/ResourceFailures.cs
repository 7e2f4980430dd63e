namespace Ha.Core.Policy.Working;

/// <summary>
/// The failures of a resource and the recovery they require, written by the history reader. Bans and blocks are
/// recorded elsewhere: in the scores and on the resource.
/// </summary>
internal sealed class ResourceFailures
{
    /// <summary>Whether a failure still requires recovery.</summary>
    public bool Unanswered { get; set; }

    public bool NeedsStop { get; set; }

    public List<NodeView> RestartOn { get; } = [];

    /// <summary>The last failure on each node that reported one.</summary>
    public List<(NodeView Node, OperationRecord Record)> Operations { get; } = [];

    /// <summary>Whether <c>on-fail</c> ignores a failure; then none counts against a node.</summary>
    public bool Ignored { get; set; }

    /// <summary>Nodes whose fail count is about to be cleared.</summary>
    public List<NodeView> ForgottenOn { get; } = [];
}
