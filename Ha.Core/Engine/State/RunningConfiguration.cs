namespace Ha.Core.Engine.State;

/// <summary>The configuration that this node runs. Only the configuration store replaces it.</summary>
internal sealed class RunningConfiguration(ActiveConfiguration active)
{
    public ActiveConfiguration Active { get; set; } = active;

    public SafetySettings Safety => Active.Safety;

    public bool FencingEnabled => Active.Model.Options.FencingEnabled;

    /// <summary>False for a clone, whose instance on a peer is no sign of a takeover.</summary>
    public bool BelongsToOne(string resource) => Active.GroupOf(resource) is not { IsClone: true };

    /// <summary>
    /// Settings of self-fencing are compared between nodes that run the same: while a change is on its way they differ.
    /// </summary>
    public bool Matches(NodeReport report) => report.Configuration is not { } offer
        || (offer.Version == Active.Version && offer.Hash == Active.Hash);
}
