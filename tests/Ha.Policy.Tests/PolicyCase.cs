using Ha.Core.Compatibility.Pacemaker;
using Ha.Core.Policy;
using Ha.Core.Policy.Working;
using Ha.Core.Tests.Policy.Random;

namespace Ha.Policy.Tests;

/// <summary>One random cluster, planned twice: by Pacemaker and by the policy engine.</summary>
internal sealed record PolicyCase(ulong Seed, string Cib, ScheduledActions Expected, ScheduledActions Ours)
{
    private const ulong Attempts = 20;

    public bool HasEqualActions => Expected.DoesTheSame(Ours);

    public bool HasEqualPlaces => Expected.PlacesTheSame(Ours);

    /// <summary>Draws the cluster of a seed and plans it.</summary>
    public static PolicyCase Run(ulong seed, bool wide = true)
    {
        var cib = RandomCib.Text(seed, wide);
        return new PolicyCase(seed, cib, Pacemaker.Schedule(cib), Plan(cib));
    }

    /// <summary>Plans a given cluster; null when Pacemaker's schema does not allow it.</summary>
    public static PolicyCase? Of(string cib) =>
        Pacemaker.TrySchedule(cib) is { } expected ? new PolicyCase(0, cib, expected, Plan(cib)) : null;

    /// <summary>Draws the cluster of a seed, changes it at random, and plans it.</summary>
    public static PolicyCase RunChanged(ulong seed)
    {
        var cib = RandomCib.Text(seed, wide: true);
        for (ulong attempt = 0; attempt < Attempts; attempt++)
        {
            // Not everything is a CIB that Pacemaker takes.
            var changed = CibMutation.Apply(cib, seed * Attempts + attempt);
            if (Pacemaker.TrySchedule(changed) is { } expected)
                return new PolicyCase(seed, changed, expected, Plan(changed));
        }

        return Run(seed);
    }

    /// <summary>Runs cases, two at a time: crm_simulate takes a processor to itself.</summary>
    public static ImmutableArray<PolicyCase> RunAll(ulong first, int count, Func<ulong, PolicyCase> run)
    {
        var cases = new PolicyCase[count];
        Parallel.For(0, count, new ParallelOptions { MaxDegreeOfParallelism = 2 },
            i => cases[i] = run(first + (ulong)i));
        return [.. cases];
    }

    /// <summary>The differing actions: what only Pacemaker does with a minus, what only we do with a plus.</summary>
    public string Difference()
    {
        var missing = Surplus(Expected.Actions, Ours.Actions).Select(action => $"-{action}");
        var extra = Surplus(Ours.Actions, Expected.Actions).Select(action => $"+{action}");
        var places = Expected.Places.Where(one => Ours.Places.TryGetValue(one.Key, out var nodes) && nodes != one.Value)
            .Select(one => $"{one.Key} on [{one.Value}], ours [{Ours.Places[one.Key]}]");
        var fenced = Expected.Fenced.SequenceEqual(Ours.Fenced) ? []
            : new[] { $"fenced [{string.Join(' ', Expected.Fenced)}], ours [{string.Join(' ', Ours.Fenced)}]" };
        return $"{Seed}{(Expected.IsInvalid ? " (no valid plan)" : "")}: "
            + string.Join("; ", [.. missing, .. extra, .. fenced, .. places]);
    }

    private static IEnumerable<ScheduledAction> Surplus(
        ImmutableArray<ScheduledAction> of, ImmutableArray<ScheduledAction> over)
    {
        var left = over.ToList();
        return of.Where(action => !left.Remove(action));
    }

    private static ScheduledActions Plan(string cib)
    {
        var reading = CibReader.Read(cib, DateTimeOffset.UnixEpoch);
        var model = reading.Model
            ?? throw new InvalidOperationException($"the CIB was not read: {string.Join("; ", reading.Findings)}");
        var plan = ClusterPlanner.Plan(model);
        var clones = model.Resources.Where(one => one.Kind == Core.Policy.Model.ResourceKind.Clone)
            .SelectMany(one => one.Members.Concat(one.Members.SelectMany(member => member.Members)))
            .Select(one => one.Id).ToHashSet(StringComparer.Ordinal);
        return new ScheduledActions(
            [.. plan.Steps.Where(step => step.Operation is not null)
                .Select(step => new ScheduledAction(step.Resource, step.Operation!, step.IntervalMs, step.Node))],
            // Pacemaker tells of both in the same words.
            [.. plan.Steps.Where(step => step.Kind is ActionKind.Fence or ActionKind.Unfence).Select(step => step.Node)
                .Order(StringComparer.Ordinal)],
            plan.EndState.Where(place => !clones.Contains(place.Resource)).ToImmutableSortedDictionary(
                place => place.Resource, place => string.Join(' ', place.Nodes.Order(StringComparer.Ordinal)),
                StringComparer.Ordinal));
    }
}
