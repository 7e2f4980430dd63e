using System.Text.Json.Nodes;

namespace Ha.Core.Configuration.Versions;

/// <summary>Adds to one configuration those changes of another that it can take and stay valid.</summary>
/// <param name="basis">The version from which both derive; null if it is unknown, so that nothing is added.</param>
internal sealed class ChangeSelection(ConfigurationObjects? basis, ConfigurationObjects own,
    ConfigurationObjects other, Func<ConfigurationDocument, bool> isValid)
{
    /// <summary>The changes that are undecided after this many validations are left out.</summary>
    private const int MaxValidations = 64;

    private readonly HashSet<string> taken = [];
    private int validations;

    public ConfigurationObjects Apply()
    {
        if (basis is null) return own;
        var changes = other.Names.Union(own.Names)
            .Where(name => other[name] != basis[name] && other[name] != own[name]).ToList();
        var candidates = changes.FindAll(name => own[name] == basis[name]);
        while (true)
        {
            taken.Clear();
            // One change may need another, in either order.
            while (TryTake([.. candidates.Except(taken)]))
            {
            }

            // A new resource must not start without the group or the constraints that place it.
            var omitted = changes.Except(taken).Select(name => other[name]).OfType<string>().ToList();
            if (candidates.RemoveAll(name => taken.Contains(name) && IsNewUnit(name) && Mention(omitted, name)) == 0)
                return With([]);
        }
    }

    // The first member of an item is its own id, which another section may use too.
    private static bool Mention(List<string> values, string name)
    {
        var quoted = JsonValue.Create(ConfigurationObjects.KeyOf(name)).ToJsonString();
        return values.Exists(value =>
            value.IndexOf(quoted, value.IndexOf(',', StringComparison.Ordinal) + 1, StringComparison.Ordinal) >= 0);
    }

    private bool IsNewUnit(string name) =>
        own[name] is null && ConfigurationObjects.SectionOf(name) is "resources" or "groups" or "clones";

    // Halving finds a few invalid changes among many with few validations.
    private bool TryTake(string[] names)
    {
        if (names.Length == 0 || validations++ >= MaxValidations) return false;
        if (!isValid(With(names).ToDocument()))
            return names.Length > 1 && (TryTake(names[..(names.Length / 2)]) | TryTake(names[(names.Length / 2)..]));
        taken.AddRange(names);
        return true;
    }

    private ConfigurationObjects With(string[] further)
    {
        var names = taken.Union(further).ToHashSet();
        return new(own.Names.Union(other.Names).Select(ConfigurationObjects.SectionOf).Distinct().SelectMany(Order)
            .Select(name => (name, (names.Contains(name) ? other : own)[name])));
    }

    // The order of resources and services matters. A side that has changed it provides it.
    private IEnumerable<string> Order(string section)
    {
        List<string> Of(ConfigurationObjects objects) =>
            [.. objects.Names.Where(name => ConfigurationObjects.SectionOf(name) == section)];
        var (old, first, second) = (Of(basis!), Of(own), Of(other));
        bool IsKept(List<string> order) => order.Intersect(old).SequenceEqual(old.Intersect(order));
        return IsKept(first) && !IsKept(second) ? second.Union(first) : first.Union(second);
    }
}
