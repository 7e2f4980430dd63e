namespace Ha.Core.Engine;

/// <summary>Remembers the last address conflict, because it can precede the other node's first heartbeat.</summary>
internal sealed class RivalClaims
{
    private static readonly TimeSpan Memory = TimeSpan.FromSeconds(10);

    private string? resource;
    private MonotonicTime until;

    /// <summary>Whether one is kept; it may be too old.</summary>
    public bool Any => resource is not null;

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
