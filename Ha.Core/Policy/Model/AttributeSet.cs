using Ha.Core.Policy.Rules;

namespace Ha.Core.Policy.Model;

/// <summary>Name-value pairs that apply together, optionally under a rule.</summary>
/// <param name="Score">Sets with a greater score win.</param>
/// <param name="Rule">Null if the set always applies.</param>
public sealed record AttributeSet(
    string Id, int Score, Rule? Rule, ImmutableArray<KeyValuePair<string, string>> Values)
{
    public static AttributeSet Of(params ReadOnlySpan<KeyValuePair<string, string>> values) =>
        new("", 0, null, [.. values]);
}

public static class AttributeSets
{
    /// <summary>The effective values. The first set, by score and then by configured order, wins.</summary>
    public static SortedDictionary<string, string> Resolve(ImmutableArray<AttributeSet> sets, RuleContext context)
    {
        var values = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var set in sets.OrderByDescending(set => set.Score))
        {
            if (set.Rule is { } rule && !RuleEvaluation.Holds(rule, context)) continue;
            foreach (var (name, value) in set.Values) values.TryAdd(name, value);
        }

        return values;
    }

    public static string? Find(ImmutableArray<AttributeSet> sets, string name, RuleContext context) =>
        sets.IsEmpty ? null : Resolve(sets, context).GetValueOrDefault(name);
}
