using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Ha.Web.Model;

/// <summary>The scenario of the Simulation page. All of it is in the URL.</summary>
public sealed record WhatIfQuery
{
    private const string Fail = "fail";
    private const string Broken = "broken";
    private const string Standby = "standby";
    private const string Online = "online";
    private const string Lose = "lose", Witness = "witness", Heartbeats = "link";

    private readonly ImmutableArray<(string Kind, string Name)> all;

    private WhatIfQuery(ImmutableArray<(string Kind, string Name)> all) => this.all = all;

    public bool IsEmpty => all.IsEmpty;

    public string Link => QueryHelpers.AddQueryString("what-if",
        all.GroupBy(one => one.Kind).Select(kind =>
            new KeyValuePair<string, StringValues>(kind.Key, kind.Select(one => one.Name).ToArray())));

    public SimulationRequest Request => new()
    {
        FailNodes = Names(Fail), FailResources = Names(Broken), Standby = Names(Standby), Online = Names(Online),
        FailWitness = all.Contains((Lose, Witness)), FailLink = all.Contains((Lose, Heartbeats)),
    };

    public static WhatIfQuery Parse(string address) => new(
    [
        .. QueryHelpers.ParseQuery(new Uri(address).Query)
            .Where(pair => pair.Key is Fail or Broken or Standby or Online or Lose)
            .SelectMany(pair => pair.Value, (pair, name) => (pair.Key, name ?? "")).Where(one => one.Item2.Length > 0),
    ]);

    /// <summary>The available scenarios: label, whether it is selected, and the query that toggles it.</summary>
    public IEnumerable<(string Label, bool IsSupposed, WhatIfQuery Next)> Choices(ClusterSnapshot cluster)
    {
        foreach (var node in cluster.Nodes.Where(node => node.State == NodeState.Online))
        {
            yield return Choice($"{node.Name} fails", Fail, node.Name);
            yield return node.Mode == NodeMode.Standby
                ? Choice($"{node.Name} comes online", Online, node.Name)
                : Choice($"{node.Name} enters standby", Standby, node.Name);
        }

        if (cluster.Nodes.Length == 2) yield return Choice("heartbeat link fails", Lose, Heartbeats);
        if (cluster.Arbiter is not null) yield return Choice("witness fails", Lose, Witness);
        foreach (var resource in cluster.Groups.SelectMany(group => group.Resources))
        {
            foreach (var on in resource.Nodes.Where(on => on.State == ResourceState.Started))
            {
                yield return Choice(
                    $"{GroupAppearance.Name(resource)} fails on {on.Node}", Broken, $"{resource.Id}@{on.Node}");
            }
        }
    }

    private (string Label, bool IsSupposed, WhatIfQuery Next) Choice(string words, string kind, string name) =>
        all.Contains((kind, name))
            ? (words, true, new(all.Remove((kind, name)))) : (words, false, new(all.Add((kind, name))));

    private ImmutableArray<string> Names(string kind) =>
        [.. all.Where(one => one.Kind == kind).Select(one => one.Name)];
}
