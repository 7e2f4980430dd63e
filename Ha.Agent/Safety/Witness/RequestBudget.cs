using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Witness;

/// <summary>
/// The rate limit of one cluster. A replay has a known nonce or an outdated revision, and each of those has a budget of
/// its own, so replays cannot starve the renewals.
/// </summary>
internal sealed class RequestBudget
{
    private const int MaxNonces = 1024;

    private readonly HashSet<Guid> nonces = [];
    private readonly Queue<Guid> oldestFirst = new();
    private MonotonicTime windowEnd;
    private int repeated, current, outdated;

    public bool Admits(Guid nonce, bool hasCurrentRevision, MonotonicTime now)
    {
        if (now >= windowEnd) (windowEnd, repeated, current, outdated) = (now + TimeSpan.FromSeconds(1), 0, 0, 0);
        if (nonces.Contains(nonce)) return ++repeated <= WitnessRecords.MaxPerSecond;
        if ((hasCurrentRevision ? ++current : ++outdated) > WitnessRecords.MaxPerSecond) return false;
        if (oldestFirst.Count == MaxNonces) nonces.Remove(oldestFirst.Dequeue());
        nonces.Add(nonce);
        oldestFirst.Enqueue(nonce);
        return true;
    }
}
