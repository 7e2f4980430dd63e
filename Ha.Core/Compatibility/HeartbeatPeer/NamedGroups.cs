namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// The groups that two nodes ask each other for by name (<c>auto_failback legacy</c>), in one life of the peer.
/// </summary>
internal sealed class NamedGroups
{
    /// <summary>Groups of this node that the peer has not given up yet.</summary>
    public HashSet<string> Awaited { get; } = new(StringComparer.Ordinal);

    /// <summary>Groups that the peer has asked for, until they are stopped here.</summary>
    public SortedSet<string> Requested { get; } = new(StringComparer.Ordinal);

    /// <summary>Groups of the peer that it was not given yet.</summary>
    public HashSet<string> Ungranted { get; } = new(StringComparer.Ordinal);

    /// <summary>When the peer gets those though it has not asked.</summary>
    public MonotonicTime NextGrant { get; set; }

    /// <summary>A life of the peer begins: nothing was asked for or given.</summary>
    public void Begin(IEnumerable<string> ours, IEnumerable<string> theirs)
    {
        Awaited.Clear();
        Awaited.UnionWith(ours);
        Requested.Clear();
        Ungranted.Clear();
        Ungranted.UnionWith(theirs);
    }

    /// <summary>The peer has been given what it asked for.</summary>
    public void GrantRequested()
    {
        Ungranted.ExceptWith(Requested);
        Requested.Clear();
    }
}
