namespace Ha.Agent.Tests.Merges;

/// <summary>An operator's change of one object. No two changes write the same value.</summary>
/// <param name="Value">Null for a removal, and for the resolution of a conflict.</param>
/// <param name="Replaced">The values that the operator saw, and meant to replace.</param>
internal sealed record Change(string Name, string? Value, List<string> Replaced)
{
    public bool IsResolution { get; init; }

    /// <summary>For a certificate, a number that grows with the end of its validity.</summary>
    public int? Validity { get; init; }

    public bool IsAcknowledged { get; set; }

    public override string ToString() =>
        $"{(IsResolution ? "resolve " : "")}{Name} [{string.Join(' ', Replaced)}] -> {Value ?? "nothing"}";
}

/// <summary>
/// The changes that may have taken effect, and the rule: each acknowledged one is live, was replaced by a later change
/// to the same object, or is named in an open conflict. It knows nothing of how the product merges.
/// </summary>
internal sealed class ChangeLedger
{
    public List<Change> Changes { get; } = [];

    /// <summary>The certificates that a service has ever named. A merge may restore these.</summary>
    public HashSet<string> Needed { get; } = [];

    /// <param name="live">The value in use of each object that exists.</param>
    /// <param name="offered">The unused values of the objects in conflict.</param>
    public void Verify(Dictionary<string, string> live, ILookup<string, string?> offered)
    {
        foreach (var changes in Changes.GroupBy(static change => change.Name))
        {
            var (name, current) = (changes.Key, live.GetValueOrDefault(changes.Key));
            var isCertificate = changes.Any(static change => change.Validity is not null);
            var mayReturn = offered.Contains(name) || Needed.Contains(name)
                || changes.Any(static change => change.IsResolution);
            foreach (var change in changes.Where(static change => change.IsAcknowledged))
            {
                if (change.Value is not null) Assert.True(Survives(change, []), $"lost: {change}");
                // A renewal outweighs a concurrent removal.
                var undone = change.Value is null && !isCertificate ? Ancestry(current) : [current];
                if (!mayReturn) Assert.False(undone.Intersect(change.Replaced).Any(), $"undone: {change}");
            }

            List<string?> Ancestry(string? value) => value is null ? []
                : [value, .. changes.First(change => change.Value == value).Replaced.SelectMany(Ancestry)];

            bool Survives(Change change, HashSet<Change> seen) => seen.Add(change)
                && (change.Value is null || change.Value == current || offered[name].Contains(change.Value)
                    || changes.Any(other => (other.Replaced.Contains(change.Value) || Outlasts(other, change))
                        && Survives(other, seen)));

            bool Outlasts(Change other, Change change) =>
                other.Validity > change.Validity && !Ancestry(change.Value).Contains(other.Value);
        }
    }
}
