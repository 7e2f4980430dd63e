using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Which content all members run while their configurations differ (<see cref="ConfigurationChoice"/>).
/// </summary>
internal sealed class ContentChoice(EngineStep step, NodeTable nodes, MessageSender sender,
    RunningConfiguration running, LocalResourceSet local)
{
    /// <summary>What this node has chosen as the coordinator; null when nothing.</summary>
    public HeldContent? Current { get; private set; }

    /// <summary>Discards the choice when the membership changes.</summary>
    public void Forget() => Current = null;

    /// <summary>
    /// The coordinator chooses when it knows what all run, and changes its mind only when one of them runs something
    /// else again; the others do as it says.
    /// </summary>
    /// <param name="own">What this node runs.</param>
    public HeldContent? Find(ConfigurationOffer own)
    {
        if (!nodes.IsCoordinator)
        {
            if (nodes.Find(nodes.AgreedView.Coordinator) is not { Report: { } report } peer
                || report.View != nodes.ViewId.ToString())
                return null;
            // An older coordinator uses its own configuration and waits until all members use it.
            return sender.IsOlder(peer) && report.Configuration is { } its
                ? new HeldContent(peer.Name, its) : report.Holds;
        }

        if (!nodes.HaveAllReports()) return null;
        var members = RunningContents(own);
        if (Current is not null && members.Exists(one => ConfigurationChoice.IsSame(one.Runs, Current.Offer)))
            return Current;
        var chosen = ConfigurationChoice.Choose(members);
        Current = new HeldContent(chosen.Node, chosen.Runs);
        step.RequestReport();
        return Current;
    }

    private List<RunningContent> RunningContents(ConfigurationOffer own)
    {
        var found = new List<RunningContent>
        {
            new(nodes.LocalName, own,
                Serves([.. local.All.Select(one => one.Report(step.At))]), CanFollow: true),
        };
        foreach (var peer in nodes.Peers)
        {
            if (nodes.IsMember(peer) && peer.Report is { Configuration: { } runs } report)
                found.Add(new(peer.Name, runs, Serves(report.Resources), !sender.IsOlder(peer)));
        }

        return found;
    }

    private bool Serves(ImmutableArray<ResourceReport> resources) => resources.Any(one =>
        one.State is ResourceState.Started or ResourceState.Failed
        && running.Active.GroupOf(one.Id) is not { IsClone: true });
}
