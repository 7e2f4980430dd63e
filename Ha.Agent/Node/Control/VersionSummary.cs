using System.Runtime.CompilerServices;
using Ha.Core.Appliance;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using static Ha.Core.Catalog.ChangeSummaryMessages;

namespace Ha.Agent.Node.Control;

/// <summary>What a version of the configuration has changed.</summary>
/// <param name="Services">The ids of the added, changed and removed services.</param>
internal sealed record VersionSummary(string Text, ImmutableArray<string> Services, ImmutableArray<string> Details)
{
    private const int MaxNamed = 3;

    // The history is read after each change, and can have a hundred versions of a thousand services.
    private static readonly ConditionalWeakTable<ConfigurationRecord, VersionSummary> Known = [];

    public static VersionSummary Of(ConfigurationRecord previous, ConfigurationRecord record) =>
        Known.GetValue(record, _ => Between(previous.Document, record.Document, record.Actor));

    public static VersionSummary Between(ConfigurationDocument previous, ConfigurationDocument next, string actor)
    {
        var unchanged = ServiceEquality.Unchanged(previous, next);
        var changes = DeclaredConfiguration.Compare(Without(previous, unchanged), Without(next, unchanged)).ToList();
        var summary = Of(changes, actor);
        var (before, after) = (ServicesOf(previous), ServicesOf(next));
        ImmutableArray<string> changed = [.. after.Keys.Union(before.Keys)
            .Where(id => !ServiceEquality.AreEqual(before.GetValueOrDefault(id), after.GetValueOrDefault(id)))];
        if (changed.IsEmpty) return summary;

        var names = ClusterHealthMessages.HealthServices([.. changed.Take(MaxNamed)], changed.Length);
        var text = Sentence(actor, names, !changed.Any(before.ContainsKey), !changed.Any(after.ContainsKey));
        return summary with { Text = text, Services = changed };
    }

    public static VersionSummary Of(IReadOnlyList<ObjectChange> changes, string actor) => new(
        changes.Count == 0 ? SummaryConfigurationChanged(actor).Text
            : Sentence(actor, NameList.Of([.. changes.Select(static change => change.Title())]),
                changes.All(static change => change.Action == ObjectAction.Create),
                changes.All(static change => change.Action == ObjectAction.Delete)),
        [], [.. changes.SelectMany(static change => change.Describe()).Take(ChangeRecord.MaxDetails).Select(Masked)]);

    // An id from haresources can contain a password.
    private static string Masked(string text) => string.Join('"', text.Split('"').Select(ScriptIds.MaskUnknown));

    private static string Sentence(string actor, Message names, bool adds, bool removes) => Masked((
        adds ? SummaryServicesAdded(actor, names)
        : removes ? SummaryServicesRemoved(actor, names) : SummaryServicesChanged(actor, names)).Text);

    private static ConfigurationDocument Without(
        ConfigurationDocument document, Dictionary<string, ServiceDefinition> services) =>
        document with { Services = document.Services.RemoveAll(service => services.ContainsKey(service.Id)) };

    private static Dictionary<string, ServiceDefinition> ServicesOf(ConfigurationDocument document) => document.Services
        .ToDictionary(static service => service.Id, service => AccessRules.Resolve(service, document.AccessLists));
}
