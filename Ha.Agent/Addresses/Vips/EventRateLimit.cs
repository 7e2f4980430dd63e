using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>Allows one event per kind and subject in ten seconds, and counts the suppressed ones.</summary>
internal sealed class EventRateLimit
{
    private const int MaxSubjects = 256;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly Dictionary<(EventKind Kind, string Subject), (MonotonicTime Next, int Suppressed)> reported = [];

    /// <param name="repeats">The end of its message: the number of suppressed events, if any.</param>
    public bool Allows(EventKind kind, string subject, out Message repeats)
    {
        repeats = Message.None;
        var now = LoopClocks.Monotonic;
        if (reported.Count > MaxSubjects) reported.Clear();
        var (next, suppressed) = reported.GetValueOrDefault((kind, subject));
        if (now < next)
        {
            reported[(kind, subject)] = (next, suppressed + 1);
            return false;
        }

        reported[(kind, subject)] = (now + Interval, 0);
        if (suppressed > 0) repeats = CommonMessages.Repeated(suppressed);
        return true;
    }
}
