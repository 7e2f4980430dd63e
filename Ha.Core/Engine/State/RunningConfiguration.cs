using Ha.Core.Configuration;
using Ha.Core.Model.Safety;

namespace Ha.Core.Engine.State;

/// <summary>The configuration that this node runs. Only the configuration store replaces it.</summary>
internal sealed class RunningConfiguration(ActiveConfiguration active)
{
    /// <summary>All of it.</summary>
    public ActiveConfiguration Active { get; set; } = active;

    /// <summary>What protects from two owners.</summary>
    public SafetySettings Safety => Active.Safety;

    /// <summary>Whether lost nodes are switched off before their resources are used.</summary>
    public bool FencingEnabled => Active.Model.Options.FencingEnabled;

    /// <summary>
    /// Whether a resource runs on one node only. A clone runs on every node: whoever runs it as well has replaced
    /// nobody.
    /// </summary>
    public bool BelongsToOne(string resource) => Active.GroupOf(resource) is not { IsClone: true };

    /// <summary>
    /// Settings of self-fencing are compared between nodes that run the same: while a change is on its way they differ.
    /// </summary>
    public bool Matches(NodeReport report) => report.Configuration is not { } offer
        || (offer.Version == Active.Version && offer.Hash == Active.Hash);
}
