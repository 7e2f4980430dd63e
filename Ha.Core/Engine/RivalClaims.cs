namespace Ha.Core.Engine;

/// <summary>
/// The last address of this node that another host claimed as well. The claim may be heard a moment before it is known
/// who lives, so it is kept for a while: <see cref="Note"/> when it is heard, <see cref="Take"/> by whoever acts on it.
/// </summary>
internal sealed class RivalClaims
{
    private static readonly TimeSpan Memory = TimeSpan.FromSeconds(10);

    private string? resource;
    private MonotonicTime until;

    /// <summary>Whether one is kept; it may be too old.</summary>
    public bool Any => resource is not null;

    /// <summary>Another host claims an address that is held here.</summary>
    public void Note(string claimed, MonotonicTime now)
    {
        resource = claimed;
        until = now + Memory;
    }

    /// <summary>The resource that was claimed lately, once; null when there is none.</summary>
    public string? Take(MonotonicTime now)
    {
        var taken = now <= until ? resource : null;
        resource = null;
        return taken;
    }
}
