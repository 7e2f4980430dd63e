using static Ha.Web.Model.ConfigurationTree;

namespace Ha.Web.Model;

/// <summary>The input for preferred nodes and failback. Only the settings that the user changes are written.</summary>
public sealed class PlacementDraft(ConfigurationTree original) : ConfigurationDraft
{
    private const int PreferredScore = 100;

    private readonly Dictionary<string, string> choices = [];

    public override string Subject => "the placement";

    public override object Basis => field ??=
        new { original.Failback, Units = Units.ConvertAll(static unit => new { unit.Id, unit.PreferredNode }) };

    /// <summary>The groups and resources that move between nodes.</summary>
    public List<PlacementUnit> Units { get; } = original.Units().FindAll(static unit => !unit.IsClone);

    /// <summary>Null lets the stickiness decide.</summary>
    public bool? Failback { get; set; } = original.Failback;

    /// <summary>The preferred node of a unit; empty for none.</summary>
    public string this[PlacementUnit unit]
    {
        get => choices.GetValueOrDefault(unit.Id, unit.PreferredNode ?? "");
        set
        {
            if (value == (unit.PreferredNode ?? "")) choices.Remove(unit.Id);
            else choices[unit.Id] = value;
        }
    }

    public override void ApplyTo(ConfigurationTree tree)
    {
        if (Failback != original.Failback)
        {
            tree.Root.Set("/options/failback", Failback);
            // The two settings exclude each other.
            if (Failback is not null) tree.Root.Set("/resourceDefaults/stickiness", null);
        }

        foreach (var unit in tree.Units())
        {
            if (choices.TryGetValue(unit.Id, out var node)) Prefer(tree, unit, node);
        }
    }

    public override bool DiffersBetween(ConfigurationTree earlier, ConfigurationTree later) =>
        (Failback != original.Failback && earlier.Failback != later.Failback)
        || !Preferences(earlier).SequenceEqual(Preferences(later));

    private static void Prefer(ConfigurationTree tree, PlacementUnit unit, string node)
    {
        var preferences = unit.Preferences;
        if (node.Length == 0)
        {
            tree.Root.RemoveItems(Locations, preferences.Contains);
        }
        else if (preferences is [var first, ..])
        {
            // The nodes swap their scores, so that the ranking of the others stays.
            if (preferences.Find(location => location.TextAt("/node") == node) is { } other)
                Move(tree, other, first.TextAt("/node")!);
            Move(tree, first, node);
        }
        else
        {
            tree.Root.AddItem(Locations, new()
            {
                ["id"] = tree.FreeId($"{unit.Id}-prefers-{node}"), ["resource"] = unit.Id, ["node"] = node,
                ["score"] = PreferredScore,
            });
        }
    }

    private static void Move(ConfigurationTree tree, JsonObject location, string node)
    {
        var (id, suffix) = (IdOf(location), $"-{location["node"]}");
        location["node"] = node;
        if (suffix != $"-{node}" && id.EndsWith(suffix, StringComparison.Ordinal))
            location["id"] = tree.FreeId($"{id[..^suffix.Length]}-{node}");
    }

    private IEnumerable<(string, string?)> Preferences(ConfigurationTree tree) => tree.Units()
        .Where(unit => choices.ContainsKey(unit.Id)).Select(static unit => (unit.Id, unit.PreferredNode));
}
