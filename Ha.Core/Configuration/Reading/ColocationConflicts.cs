using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Finds resources that must be on one node and on different nodes at once.</summary>
internal sealed class ColocationConflicts
{
    private readonly Dictionary<string, string> parents = new(StringComparer.Ordinal);
    private readonly DocumentNames names;

    private ColocationConflicts(DocumentNames names) => this.names = names;

    public static void Check(ConfigurationDocument document, DocumentNames names)
    {
        var sets = new ColocationConflicts(names);
        foreach (var group in document.Groups)
        {
            foreach (var member in group.Members) sets.Join(group.Members[0], member);
        }

        sets.ForEachMust(document, (_, dependent, primary, isTogether) =>
        {
            if (isTogether) sets.Join(dependent, primary);
        });
        sets.ForEachMust(document, (at, dependent, primary, isTogether) =>
        {
            if (isTogether || dependent == primary || sets.Root(dependent) != sets.Root(primary)) return;
            names.Findings.Error(at,
                $"{Quote(dependent)} and {Quote(primary)} must run on different nodes, but a group or other "
                    + "colocations keep them together",
                "remove one of the colocations, or give one a finite score");
        });
    }

    // Clones and node attributes both span several nodes, so they imply no conflict.
    private void ForEachMust(ConfigurationDocument document, Action<string, string, string, bool> action)
    {
        for (var i = 0; i < document.Colocations.Length; i++)
        {
            if (document.Colocations[i].NodeAttribute is not null) continue;
            foreach (var one in ConstraintCompiler.Colocations([document.Colocations[i]]))
            {
                if (Math.Abs(one.Score) < Score.Infinity || names.CloneAround(one.Dependent) is not null
                    || names.CloneAround(one.Primary) is not null
                    || names.Primitives(one.Dependent) is not [var dependent, ..]
                    || names.Primitives(one.Primary) is not [var primary, ..])
                    continue;
                action(Pointer.To("/colocations", i), dependent, primary, one.Score > 0);
            }
        }
    }

    private void Join(string one, string other) => parents[Root(one)] = Root(other);

    private string Root(string id)
    {
        // Path compression: a long chain is walked only once.
        while (parents.TryGetValue(id, out var parent) && parent != id)
        {
            if (parents.TryGetValue(parent, out var further)) parents[id] = further;
            id = parent;
        }

        return id;
    }
}
