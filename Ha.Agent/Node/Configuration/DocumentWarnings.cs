using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Configuration;

/// <summary>
/// Warns where the cluster configuration conflicts with this node's files: overridden lines, or a rule written for
/// fewer nodes. A configuration change clears a warning without a restart.
/// </summary>
internal sealed class DocumentWarnings
{
    private readonly BootstrapConfiguration files;
    private readonly string path;
    private readonly Func<ConfigurationDocument?> present;
    private readonly Action<string, Message> cleared;
    private readonly Lock gate = new();
    private volatile ConfigurationFinding[] known;
    private ConfigurationFinding[] reported;

    /// <param name="warn">Takes a subject and the warning.</param>
    /// <param name="cleared">Takes the subject and a message when a warning no longer applies.</param>
    public DocumentWarnings(BootstrapConfiguration files, ConfigurationStart start, string path,
        Func<ConfigurationDocument?> present, Action<string, Message> warn, Action<string, Message> cleared)
    {
        (this.files, this.path, this.present, this.cleared) = (files, path, present, cleared);
        known = reported = [.. Find(start.History.Current?.Document).Intersect(start.Findings)];
        foreach (var one in reported) warn(SubjectOf(one), HostNoticeMessages.HostFinding(one.ToString()));
    }

    public IReadOnlyList<ConfigurationFinding> Findings => known;

    /// <summary>Reevaluates after a configuration change. Not for the loop thread.</summary>
    public void Refresh()
    {
        lock (gate)
        {
            var found = Find(present());
            known = found;
            foreach (var one in reported.ExceptBy(found.Select(SubjectOf), SubjectOf))
                cleared(SubjectOf(one), HostNoticeMessages.HostFindingCleared(SubjectOf(one)));
            reported = [.. reported.IntersectBy(found.Select(SubjectOf), SubjectOf)];
        }
    }

    private static string SubjectOf(ConfigurationFinding finding) =>
        finding.Directive.Length > 0 ? finding.Directive : Path.GetFileName(finding.File);

    private ConfigurationFinding[] Find(ConfigurationDocument? document)
    {
        if (document is null) return [];
        ConfigurationFiles.ReadDocument(path, ConfigurationText.Write(document), files, out var findings);
        return [.. findings];
    }
}
