using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Which content all members run while their configurations differ (<see cref="ConfigurationChoice"/>).
/// </summary>
internal sealed class ContentChoice(EngineStep step, NodeTable nodes, RunningConfiguration running,
    LocalResourceSet local)
{
    public HeldContent? Current { get; private set; }

    public void Forget() => Current = null;

    /// <summary>The coordinator's merge succeeds its choice, while further sides wait for theirs.</summary>
    public void Hold(ConfigurationOffer merged) => Current = new HeldContent(nodes.LocalName, merged);

    /// <summary>The coordinator chooses once it has all reports, and again only if no member runs its choice.</summary>
    public HeldContent? Find(ConfigurationOffer own)
    {
        if (!nodes.IsCoordinator)
        {
            return nodes.Find(nodes.AgreedView.Coordinator) is { Report: { } report }
                && report.View == nodes.ViewId.ToString() ? report.Holds : null;
        }

        if (!nodes.HaveAllReports()) return null;
        var members = RunningContents(own);
        if (Current is not null && members.Exists(content => ConfigurationChoice.IsSame(content.Runs, Current.Offer)))
            return Current;
        var chosen = ConfigurationChoice.Choose(members);
        Current = new HeldContent(chosen.Node, chosen.Runs);
        step.RequestReport();
        return Current;
    }

    private List<RunningContent> RunningContents(ConfigurationOffer own)
    {
        List<RunningContent> found = [Describe(
            nodes.LocalName, own, [.. local.All.Select(resource => resource.Report(step.At))])];
        foreach (var peer in nodes.Peers)
        {
            if (nodes.IsMember(peer) && peer.Report is { Configuration: { } runs } report)
                found.Add(Describe(peer.Name, runs, report.Resources));
        }

        return found;
    }

    private RunningContent Describe(string node, ConfigurationOffer runs, ImmutableArray<ResourceReport> resources) =>
        new(node, runs, Serves(resources), resources.Sum(static report => (long)report.ClientTraffic));

    private bool Serves(ImmutableArray<ResourceReport> resources) => resources.Any(report =>
        report.State is ResourceState.Started or ResourceState.Failed
        && running.Active.GroupOf(report.Id) is not { IsClone: true });
}
