using Ha.Core.Configuration.Documents;
using Ha.Core.Model;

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
        [.. document.Checks.Select(check => Compile(FollowIntoGroup(check, document.Groups)))];

    public static TimeSpan Interval(ConfiguredCheck check) => check.Interval ?? PresetsOf(check).Interval;

    public static TimeSpan Timeout(ConfiguredCheck check) => check.Timeout
        ?? (Presets.Timeout < Interval(check) ? Presets.Timeout : Interval(check));

    private static CheckDefinition PresetsOf(ConfiguredCheck check) =>
        check.Type == CheckKind.Service ? ServicePresets : Presets;

    // Setup writes the service check, so it must remain valid when the user adds the virtual IP to a group.
    private static ConfiguredCheck FollowIntoGroup(ConfiguredCheck check, ImmutableArray<ConfiguredGroup> groups) =>
        check is { Type: CheckKind.Service, Effect: { Group: { } id } effect }
        && groups.FirstOrDefault(group => group.Members.Contains(id)) is { } whole
            ? check with { Effect = effect with { Group = whole.Id } } : check;

    private static CheckDefinition Compile(ConfiguredCheck check)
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
            Fall = check.Fall ?? presets.Fall,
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
