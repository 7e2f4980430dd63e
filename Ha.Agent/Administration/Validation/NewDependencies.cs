using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Configuration;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Model;
using Ha.Core.Policy.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Validation;

/// <summary>Rejects a change after which a running resource would depend on something missing. Blocks.</summary>
/// <param name="runs">Takes the id of a resource or a group.</param>
internal sealed class NewDependencies(ActiveConfiguration present, Predicate<string> runs, Predicate<string> hasUnit)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);

    /// <param name="changesFrontends">Whether the same change may open the port of a check.</param>
    public IEnumerable<DocumentFinding> Check(
        ConfigurationDocument document, ActiveConfiguration next, bool changesFrontends) =>
        from entry in document.Resources.Index()
        let resource = next.Find(entry.Item.Id)
        where resource is not null && resource.Digest != present.Find(resource.Id)?.Digest
        let problem = FindMissingUnit(resource, document) ?? (changesFrontends ? null : FindFailingUrl(resource))
        where problem is not null
        select new DocumentFinding(FindingSeverity.Error, $"/resources/{entry.Index}", problem,
            "correct it, or apply it with 'ha-agent config edit --force'");

    private static IEnumerable<string?> DependentsOf(string id, ConfigurationDocument document) =>
    [
        id,
        .. document.Groups.SelectMany(group => group.Members.SkipWhile(member => member != id)),
        .. from order in document.Orders
           where order.First == id && order.Kind is null or OrderKind.Mandatory
           select order.Then,
        .. from tie in document.Colocations
           where tie.With == id && (tie.Score ?? Score.Infinity) >= Score.Infinity
           select tie.Resource,
    ];

    private string? FindMissingUnit(ResourceDefinition resource, ConfigurationDocument document) =>
        resource.Class == "systemd" && BootUnits.UnitOf(resource) is { } unit && !hasUnit(unit)
        && DependentsOf(resource.Id, document).FirstOrDefault(id => id is not null && runs(id)) is { } stopped
            ? $"unit {unit} does not exist on this node, so {stopped} would stop" : null;

    private string? FindFailingUrl(ResourceDefinition resource) =>
        runs(resource.Id) && present.Find(resource.Id) is { } before && before.ChangesInPlaceTo(resource)
        && resource.Parameters.TryGetValue(HaproxyParameters.CheckUrl, out var text)
        && text != before.Parameters.GetValueOrDefault(HaproxyParameters.CheckUrl)
        && HaproxyParameters.ReadUrl(text) is { } url && CheckRequest.Send(url, RequestTimeout).Problem is { } failure
            ? $"HAProxy would restart again and again, because {failure}" : null;
}
