using static Ha.Web.Model.ConfigurationTree;

namespace Ha.Web.Model;

/// <summary>The effects of replacing one configuration with another, for the review of a change.</summary>
/// <param name="Check">The API's validation and simulation of the edited one.</param>
public sealed record ConfigurationEffects(
    ConfigurationTree Before, ConfigurationTree After, ConfigurationCheck Check, ClusterSnapshot Cluster)
{
    private const int MaxLines = 10;

    /// <summary>The resources that start, stop, restart or move.</summary>
    public List<ResourceEffect> Resources { get; } = [.. (Check.Simulation?.Steps ?? [])
        .GroupBy(static step => step.Resource).SelectMany(static steps => ResourceEffect.Of(steps.Key, [.. steps]))];

    public bool IsDisruptive => Resources.Exists(static effect => effect.Action != ResourceAction.Start)
        || (Before.IsFencingEnabled && !After.IsFencingEnabled) || RemovesWitness;

    private bool RemovesWitness => Before.Witness is not null && After.Witness is null;

    private ImmutableArray<SimulatedFate> Fates => Check.Simulation?.Groups ?? [];

    /// <summary>The existing groups that a new resource moves if it fails. The simulation assumes success.</summary>
    public IEnumerable<(string Resource, PlacementUnit Unit)> FailoverRisks()
    {
        var existing = Before.Items(ConfigurationTree.Resources).Select(IdOf).ToHashSet();
        var movable = Before.Units().Where(static unit => !unit.IsClone).ToLookup(static unit => unit.Id);
        var followed = After.Items(Colocations)
            .Where(static rule => rule.TextAt("/influence") != "false" && rule.TextAt("/score") is null or "INFINITY")
            .ToLookup(static rule => rule.TextAt("/resource"), static rule => rule.TextAt("/with") ?? "");
        return from unit in After.Units()
               from added in unit.Resources.Select(IdOf).Where(id => !existing.Contains(id))
               from moved in followed[unit.Id].Prepend(unit.Id).SelectMany(id => movable[id])
               select (added, moved);
    }

    public IEnumerable<string> Describe()
    {
        List<string> lines = [.. Resources.Select(static effect => effect.Describe())];
        // Without a stop in the simulation, a removed resource is renamed or left running, or nothing was simulated.
        var changes = ResourceChanges.Of(Cluster, JsonSerializer.SerializeToElement(After.Root));
        if (changes.Removed.Except(Resources.Select(static effect => effect.Resource)).Any())
            lines.InsertRange(0, changes.Describe());
        if (lines.Count == 0 && Check.Simulation is not null) lines.Add("No resource starts, stops or moves.");
        if (After.IsFencingEnabled && !Before.IsFencingEnabled)
            lines.Insert(0, "Enable fencing: an unreachable node is fenced before its resources fail over.");
        if (Before.Witness is null && After.Witness is not null)
            lines.Insert(0, "In a network partition, only one node serves. Early takeover does not apply.");

        var moving = Fates.Where(Moves).Select(static fate => fate.Group).ToHashSet();
        lines.AddRange(SwitchoverImpact.Describe(Cluster, Cluster.Groups.Where(group => moving.Contains(group.Id))));
        return Shorten(lines);
    }

    public IEnumerable<string> Warn()
    {
        List<string> lines = [.. Fates.Select(Warning).OfType<string>()];
        lines.AddRange(FailoverRisks().Select(static risk =>
            $"If {risk.Resource} fails to start, the cluster moves {risk.Unit.Title} to another node."));
        if (Check.Simulation is null) lines.Add("This node has not joined, so the effect cannot be predicted.");
        if (Check.Simulation?.Settles == false) lines.Add("The cluster would not reach a stable state.");
        if (Before.IsFencingEnabled && !After.IsFencingEnabled)
            lines.Insert(0, "Fencing is disabled by this change, so it no longer prevents split-brain.");
        else if (!After.IsFencingEnabled && After.Items(Devices).Count > Before.Items(Devices).Count)
            lines.Insert(0, "Fencing stays disabled, so the cluster does not use this device yet.");
        if (RemovesWitness) lines.Insert(0, "The witness no longer prevents split-brain.");
        if (!JsonNode.DeepEquals(Before.Witness, After.Witness)
            && Cluster.Nodes.FirstOrDefault(static node => node.State != NodeState.Online) is { } absent)
            lines.Insert(0, $"{absent.Name} is not online. If it is running, this change can cause a split-brain.");
        lines.AddRange(Check.Remarks.Select(static remark =>
            ApiFault.Describe(new(remark.Pointer, $"{remark.Problem}; {remark.Advice}."))));
        return Shorten(lines);
    }

    private static bool Moves(SimulatedFate fate) =>
        fate is { Before: [var from], After: [var to] } && from != to;

    private static IEnumerable<string> Shorten(List<string> lines) => lines.Count <= MaxLines ? lines
        : lines.Take(MaxLines).Append($"And {lines.Count - MaxLines} more.");

    private string? Warning(SimulatedFate fate)
    {
        var known = Cluster.Groups.FirstOrDefault(group => group.Id == fate.Group);
        var name = known is null ? GroupName.Of(fate.Group) : GroupAppearance.Heading(known);
        return fate.Service switch
        {
            ServiceEffect.Lost => $"{name} stops and stays down. {fate.Why}",
            ServiceEffect.StaysDown when known is null => $"{name} cannot start. {fate.Why}",
            ServiceEffect.Interrupted when !Moves(fate) => $"{name} is interrupted during the change.",
            _ => null,
        };
    }
}

/// <param name="Nodes">The nodes; for a move, the old ones.</param>
/// <param name="Targets">For a move, the new nodes.</param>
public sealed record ResourceEffect(ResourceAction Action, string Resource, string Nodes, string Targets = "")
{
    public static IEnumerable<ResourceEffect> Of(string resource, List<SimulatedStep> steps)
    {
        var (stops, starts) = (NodesOf(OperationKind.Stop), NodesOf(OperationKind.Start));
        var (from, to) = (FormText.Join(stops.Except(starts)), FormText.Join(starts.Except(stops)));
        if (FormText.Join(stops.Intersect(starts)) is { Length: > 0 } both)
            yield return new(ResourceAction.Restart, resource, both);
        if (from.Length > 0 && to.Length > 0) yield return new(ResourceAction.Move, resource, from, to);
        else if (from.Length > 0) yield return new(ResourceAction.Stop, resource, from);
        else if (to.Length > 0) yield return new(ResourceAction.Start, resource, to);

        List<string> NodesOf(OperationKind kind) =>
            [.. steps.Where(step => step.Operation == kind).Select(static step => step.Node)];
    }

    public string Describe() => Action == ResourceAction.Move
        ? $"Move {Resource} from {Nodes} to {Targets}." : $"{Action} {Resource} on {Nodes}.";
}

public enum ResourceAction
{
    Start,
    Stop,
    Restart,
    Move,
}
