using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Reports when directives of ha.cf differ between nodes, and when they match again. Each node uses its own file.
/// </summary>
internal sealed class DirectiveComparison(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    ConfigurationConflicts conflicts)
{
    private const string HaCfName = "ha.cf";

    private MembershipView? informedView;

    public Message Difference { get; private set; } = Message.None;

    public void Compare()
    {
        var found = Describe();
        if (!found.IsNone && nodes.HaveAllReports()) informedView = nodes.View;
        if (found == Difference) return;
        var (began, ended) = (Difference.IsNone, found.IsNone);
        Difference = found;
        step.RequestSnapshot();
        if (began && nodes.IsCoordinator) events.Warn(EventKind.FilesDiffer, HaCfName, found);
        else if (ended && nodes.IsFirstOf(informedView))
        {
            events.Emit(
                EventKind.FilesAgree, EventSeverity.Info, HaCfName, ReplicationMessages.ReplicationDirectivesAgree());
        }
    }

    private Message Describe()
    {
        var files = new List<(string Node, ImmutableArray<string> Lines)>
        {
            (nodes.LocalName, Lines(nodes.Names, options.Directives)),
        };
        foreach (var peer in nodes.Peers)
        {
            // An absent node will return with the same file.
            if ((peer.Report ?? peer.Past.Report) is { Nodes.IsEmpty: false } report)
                files.Add((peer.Name, Lines(report.Nodes, report.Directives)));
        }

        var differences = CommonDirectives.Differences(files);
        return differences.Length == 0 ? Message.None : ReplicationMessages.ReplicationDirectivesDiffer(differences);

        // A different node list also causes a configuration conflict, which is reported separately.
        ImmutableArray<string> Lines(ImmutableArray<string> nodes, ImmutableArray<string> others) =>
            conflicts.Current is null ? [$"node {string.Join(' ', nodes)}", .. others] : others;
    }
}
