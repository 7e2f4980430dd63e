namespace Ha.Core.Engine.Controller;

/// <summary>
/// What the coordinator has told of groups that are tried again where they have failed, because no other node is left.
/// It may take days: the begin and the end are told, and the first tries.
/// </summary>
/// <remarks>
/// Callers: after each plan <see cref="Begin"/> for a group that is tried again, <see cref="End"/> for one that has its
/// place; <see cref="Forget"/> for one that is neither. <see cref="IsRoutine"/> once for each plan that is walked.
/// </remarks>
internal sealed class GroupRetries
{
    /// <summary>What has run for so long is back.</summary>
    private static readonly TimeSpan Lasting = TimeSpan.FromSeconds(3);

    /// <summary>The number of plans that emit events. Each retry has two: the start and the cleanup.</summary>
    private const int ReportedPlans = 4;

    private readonly Dictionary<string, Course> courses = new(StringComparer.Ordinal);

    /// <summary>When a group that runs again will have done so for long enough.</summary>
    public MonotonicTime NextAfter(MonotonicTime now)
    {
        var next = MonotonicTime.Never;
        foreach (var course in courses.Values)
        {
            if (course.RunsSince is { } since && since + Lasting > now) next = MonotonicTime.Min(next, since + Lasting);
        }

        return next;
    }

    /// <summary>Whether a group is tried again, or has run for a moment only.</summary>
    public bool Contains(string group) => courses.Count > 0 && courses.ContainsKey(group);

    /// <summary>A group is tried again.</summary>
    /// <returns>True when that is new.</returns>
    public bool Begin(string group)
    {
        if (courses.TryGetValue(group, out var course))
        {
            course.RunsSince = null;
            return false;
        }

        courses.Add(group, new Course());
        return true;
    }

    /// <summary>A group that was tried again has its place.</summary>
    /// <param name="group">The group.</param>
    /// <param name="runs">Whether it runs there.</param>
    /// <param name="now">When.</param>
    /// <returns>True when it is to be told now that it is back.</returns>
    public bool End(string group, bool runs, MonotonicTime now)
    {
        if (!courses.TryGetValue(group, out var course)) return false;
        course.RunsSince = runs ? course.RunsSince ?? now : null;
        return runs && now - course.RunsSince!.Value >= Lasting && courses.Remove(group);
    }

    /// <summary>Something else holds for it now.</summary>
    public void Forget(string group) => courses.Remove(group);

    /// <summary>Nobody here decides any more.</summary>
    public void Clear() => courses.Clear();

    /// <summary>Whether a plan that changes these groups only repeats what was told before.</summary>
    public bool IsRoutine(IReadOnlyCollection<string> groups)
    {
        var routine = groups.Count > 0;
        foreach (var group in groups)
            routine &= courses.TryGetValue(group, out var course) && ++course.Plans > ReportedPlans;
        return routine;
    }

    private sealed class Course
    {
        public MonotonicTime? RunsSince { get; set; }

        public int Plans { get; set; }
    }
}
