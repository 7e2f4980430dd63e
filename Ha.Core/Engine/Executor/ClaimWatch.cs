namespace Ha.Core.Engine.Executor;

internal enum ClaimVerdict
{
    /// <summary>The claim is confirmed, cannot be observed, or is still recent.</summary>
    Fine = 0,

    /// <summary>No peer sees the address here: announce it again and raise an event.</summary>
    Unconfirmed = 1,

    /// <summary>Still no peer does: it is to be announced again.</summary>
    StillUnconfirmed = 2,

    /// <summary>A peer sees it here again, after an event.</summary>
    Confirmed = 3,
}

/// <summary>
/// Checks that the network has learned this node's virtual IPs. An announcement may be lost, filtered or overridden,
/// which a peer on the same link can see. Without such a peer, a claim counts as fine.
/// </summary>
/// <param name="bound">How long a claim may be without confirmation.</param>
internal sealed class ClaimWatch(TimeSpan bound)
{
    /// <summary>How often a claim is announced again, at most; then its usual refresh is left.</summary>
    public const int MaxAnnouncements = 3;

    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private readonly SortedDictionary<string, Claim> unconfirmed = new(StringComparer.Ordinal);

    public MonotonicTime Next { get; private set; } = MonotonicTime.Never;

    /// <param name="seen">What the peers that share the link see: a hardware address each, or an empty text.</param>
    public ClaimVerdict Evaluate(string resource, string hardware, ImmutableArray<string> seen, MonotonicTime now)
    {
        var known = unconfirmed.GetValueOrDefault(resource);
        if (seen.IsEmpty || seen.Contains(hardware))
        {
            Forget(resource);
            return known is { Announced: > 0 } && !seen.IsEmpty ? ClaimVerdict.Confirmed : ClaimVerdict.Fine;
        }

        if (known is null)
        {
            Remember(resource, new Claim(now + bound, 0));
            return ClaimVerdict.Fine;
        }

        if (now < known.Due) return ClaimVerdict.Fine;
        var announced = known.Announced + 1;
        Remember(resource, new Claim(announced < MaxAnnouncements ? now + Pause : MonotonicTime.Never, announced));
        return announced == 1 ? ClaimVerdict.Unconfirmed : ClaimVerdict.StillUnconfirmed;
    }

    public void Forget(string resource)
    {
        if (unconfirmed.Remove(resource)) FindNext();
    }

    private void Remember(string resource, Claim claim)
    {
        unconfirmed[resource] = claim;
        FindNext();
    }

    private void FindNext()
    {
        Next = MonotonicTime.Never;
        foreach (var claim in unconfirmed.Values) Next = MonotonicTime.Min(Next, claim.Due);
    }

    private sealed record Claim(MonotonicTime Due, int Announced);
}
