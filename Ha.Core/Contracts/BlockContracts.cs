namespace Ha.Core.Contracts;

/// <summary>An address or network whose clients no service admits.</summary>
/// <param name="Address">An IP address, or a network with its prefix length.</param>
/// <param name="At">When it was blocked.</param>
/// <param name="Actor">Who blocked it.</param>
/// <param name="Reason">Why; may be empty.</param>
public sealed record ClientBlock(string Address, DateTimeOffset At, string Actor, string Reason)
{
    /// <summary>The most blocks of a cluster.</summary>
    public const int MaxCount = 200_000;

    /// <summary>The longest reason, in characters.</summary>
    public const int MaxReason = 200;

    /// <summary>When it ends; null if it does not.</summary>
    public DateTimeOffset? Until { get; init; }
}

/// <summary>Blocks clients. An existing block that lasts at least as long stays as it is.</summary>
public sealed record BlockRequest
{
    /// <summary>IP addresses and networks, such as 203.0.113.7 or 2001:db8::/48.</summary>
    public required ImmutableArray<string> Addresses { get; init => field = value.IsDefault ? [] : value; }

    /// <summary>When the blocks end. Default: never.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Shown in the list, with at most 200 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>Lifts blocks.</summary>
/// <param name="Addresses">As they were blocked; null for all.</param>
/// <param name="WithReason">Restricts it to the blocks with exactly this reason.</param>
public sealed record UnblockRequest(ImmutableArray<string>? Addresses = null, string? WithReason = null);

/// <summary>Selects blocks, newest first.</summary>
/// <param name="Search">An address or network that they overlap, or a part of the address, reason or actor.</param>
/// <param name="Skip">The number of matches on earlier pages.</param>
/// <param name="Limit">The most blocks to return.</param>
public sealed record BlockQuery(string? Search, int Skip, int Limit)
{
    /// <summary>The default of <see cref="Limit"/>.</summary>
    public const int DefaultLimit = 50;

    /// <summary>The maximum of <see cref="Limit"/>.</summary>
    public const int MaxLimit = 3000;
}

/// <summary>A request about blocks on the control socket.</summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
public union BlockCall(ListBlocks, AddBlocks, LiftBlocks);

/// <summary>Lists blocks.</summary>
public sealed record ListBlocks(BlockQuery List);

/// <summary>Adds blocks.</summary>
public sealed record AddBlocks(BlockRequest Add);

/// <summary>Lifts blocks.</summary>
public sealed record LiftBlocks(UnblockRequest Lift);

/// <summary>The blocks that match a search.</summary>
/// <param name="Items">One page of them, newest first.</param>
/// <param name="Total">The number of all matches.</param>
public sealed record BlockPage(ImmutableArray<ClientBlock> Items, int Total)
{
    /// <summary>The URL of the next page; null on the last.</summary>
    public string? NextLink { get; init; }
}

/// <summary>The result of adding or lifting blocks.</summary>
/// <param name="Changed">The number of blocks that were added, extended or lifted.</param>
/// <param name="Unchanged">The number of addresses that were already as requested.</param>
public sealed record BlockOutcome(int Changed, int Unchanged)
{
    /// <summary>The number of addresses that were left out, because the cluster needs them.</summary>
    public int Skipped { get; init; }

    /// <summary>What stays admitted or blocked against the request, and why. Only the first 20.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The members that have not stored and applied the change in time. They keep trying.</summary>
    public ImmutableArray<string> Unconfirmed { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The requests of one client in the request log.</summary>
/// <param name="Client">Its address.</param>
/// <param name="Requests">The number of its requests.</param>
/// <param name="Errors">The number of those with a status from 400.</param>
public sealed record ClientCount(string Client, long Requests, long Errors);
