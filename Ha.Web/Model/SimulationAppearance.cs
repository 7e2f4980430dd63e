namespace Ha.Web.Model;

public static class SimulationAppearance
{
    public static Appearance Of(ServiceEffect effect) => effect switch
    {
        ServiceEffect.Unaffected => new(Tone.Good, Shape.Disc, "Unaffected", "Clients are not affected."),
        ServiceEffect.Interrupted =>
            new(Tone.Warning, Shape.Half, "Interrupted", "The service moves or restarts, and then continues."),
        ServiceEffect.Lost => new(Tone.Bad, Shape.Square, "Stops", "The service stops and does not recover."),
        ServiceEffect.Begins => new(Tone.Good, Shape.Check, "Starts", "The service is stopped and would start."),
        ServiceEffect.StaysDown => new(Tone.Bad, Shape.Cross, "Stays down", "The service would remain stopped."),
    };

    /// <summary>From where to where: <c>s1 → s2</c>.</summary>
    public static string Way(SimulatedFate fate) => fate.Before.SequenceEqual(fate.After)
        ? $"on {Place(fate.After)}" : $"{Place(fate.Before)} → {Place(fate.After)}";

    public static string TextOf(NodeVerdict verdict) =>
        (verdict.IsChosen ? "selected" : verdict.CanRun ? "eligible" : "ineligible")
        + (verdict.Reasons.IsEmpty ? "" : $": {string.Join("; ", verdict.Reasons)}");

    public static string TextOf(SimulatedStep step) =>
        ProgressAppearance.TextOf(new ActionSnapshot(step.Node, step.Resource, step.Operation, StepState.Pending));

    private static string Place(ImmutableArray<string> nodes) =>
        nodes.IsEmpty ? "no node" : ListText.And(nodes);
}
