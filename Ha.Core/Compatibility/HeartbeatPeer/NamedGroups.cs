namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>The groups requested by name (<c>auto_failback legacy</c>) in one generation of the peer.</summary>
internal sealed class NamedGroups
{
    /// <summary>Local groups that the peer has not released yet.</summary>
    public HashSet<string> Awaited { get; } = new(StringComparer.Ordinal);

    /// <summary>Groups that the peer has requested, until they are stopped here.</summary>
    public SortedSet<string> Requested { get; } = new(StringComparer.Ordinal);

    /// <summary>The peer's groups that have not been granted to it yet.</summary>
    public HashSet<string> Ungranted { get; } = new(StringComparer.Ordinal);

    /// <summary>When the remaining groups are granted without a request.</summary>
    public MonotonicTime NextGrant { get; set; }

    /// <summary>Resets the state for a new generation of the peer.</summary>
    public void Begin(IEnumerable<string> ours, IEnumerable<string> theirs)
    {
        Awaited.Clear();
        Awaited.AddRange(ours);
        Requested.Clear();
        Ungranted.Clear();
        Ungranted.AddRange(theirs);
    }

    public void GrantRequested()
    {
        Ungranted.ExceptWith(Requested);
        Requested.Clear();
    }
}
