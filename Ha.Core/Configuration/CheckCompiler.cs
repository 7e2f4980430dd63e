using Ha.Core.Policy.Rules;

namespace Ha.Core.Configuration;

internal static class CheckCompiler
{
    private static readonly CheckDefinition Presets = new() { Id = "", Kind = default };

    // Two HAProxies notice the same change of a server up to one check interval apart. The fall count outlasts an
    // interval of 10 s and the delay of the reports.
    private static readonly CheckDefinition ServicePresets = Presets with
    {
        Interval = TimeSpan.FromSeconds(1), Fall = 15, Rise = 5, HoldDown = TimeSpan.FromMinutes(1),
    };

    public static ImmutableArray<CheckDefinition> Compile(ConfigurationDocument document) =>
        [.. document.Checks.Select(check => AddPenalties(Compile(FollowIntoGroup(check, document.Groups)), document))];

    public static TimeSpan Interval(ConfiguredCheck check) => check.Interval ?? PresetsOf(check).Interval;

    public static TimeSpan Timeout(ConfiguredCheck check) => check.Timeout
        ?? (Presets.Timeout < Interval(check) ? Presets.Timeout : Interval(check));

    public static int Fall(ConfiguredCheck check) => check.Fall ?? PresetsOf(check).Fall;

    private static CheckDefinition PresetsOf(ConfiguredCheck check) =>
        check.Type == CheckKind.Service ? ServicePresets : Presets;

    // Setup writes the service check, so it must remain valid when the user adds the virtual IP to a group.
    private static ConfiguredCheck FollowIntoGroup(ConfiguredCheck check, ImmutableArray<ConfiguredGroup> groups) =>
        check is { Type: CheckKind.Service, Effect: { Group: { } id } effect }
        && groups.FirstOrDefault(group => group.Members.Contains(id)) is { } whole
            ? check with { Effect = effect with { Group = whole.Id } } : check;

    // Only a plain comparison has an effect that does not depend on anything else.
    private static CheckDefinition AddPenalties(CheckDefinition check, ConfigurationDocument document) =>
        check.Attribute is not { } attribute ? check : check with
        {
            Penalties =
            [
                .. from location in document.Locations
                where location is { Score: < 0, Rule: { Comparison: null or Comparison.Equal } rule }
                    && rule.Attribute == attribute.Name
                    && (rule.Value == attribute.Healthy || rule.Value == attribute.Unhealthy)
                select new CheckPenalty(
                    document.Groups.FirstOrDefault(whole => whole.Members.Contains(location.Resource))?.Id
                        ?? location.Resource,
                    location.Rule!.Value == attribute.Healthy ? CheckVerdict.Healthy : CheckVerdict.Unhealthy,
                    -location.Score!.Value),
            ],
        };

    public static CheckDefinition Compile(ConfiguredCheck check)
    {
        var (effect, presets) = (check.Effect, PresetsOf(check));
        return new CheckDefinition
        {
            Id = check.Id,
            Kind = check.Type,
            Parameters = check.Parameters,
            Arguments = check.Arguments,
            Interval = Interval(check),
            Timeout = Timeout(check),
            Rise = check.Rise ?? presets.Rise,
            Fall = Fall(check),
            StartAs = check.StartAs ?? presets.StartAs,
            HoldDown = check.HoldDown ?? presets.HoldDown,
            Nodes = check.Nodes,
            Where = check.Where ?? presets.Where,
            Attribute = effect?.Attribute is { } name
                ? new CheckAttribute(name, effect.Healthy ?? "1", effect.Unhealthy ?? "0") : null,
            Group = effect?.Group,
            Digest = ConfigurationText.Hash(new ConfigurationDocument { Checks = [check] }),
        };
    }
}
