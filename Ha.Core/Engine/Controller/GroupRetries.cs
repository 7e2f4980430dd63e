namespace Ha.Core.Engine.Controller;

/// <summary>
/// Tracks the groups that are retried on a node where they have failed, because no other is left. That can last for
/// days, so only the beginning, the first attempts and the end raise events.
/// </summary>
internal sealed class GroupRetries
{
    /// <summary>A group has recovered when it has run for this long.</summary>
    private static readonly TimeSpan Lasting = TimeSpan.FromSeconds(3);

    /// <summary>The number of plans that emit events. Each retry has two: the start and the cleanup.</summary>
    private const int ReportedPlans = 4;

    private readonly Dictionary<string, Course> courses = new(StringComparer.Ordinal);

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

    /// <returns>True for the first retry.</returns>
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

    /// <returns>True once, when the group has recovered.</returns>
    public bool End(string group, bool runs, MonotonicTime now)
    {
        if (!courses.TryGetValue(group, out var course)) return false;
        course.RunsSince = runs ? course.RunsSince ?? now : null;
        return runs && now - course.RunsSince!.Value >= Lasting && courses.Remove(group);
    }

    public void Forget(string group) => courses.Remove(group);

    public void Clear() => courses.Clear();

    /// <summary>Whether a plan only repeats retries that have been reported.</summary>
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
