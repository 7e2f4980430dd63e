namespace Ha.Api.Infrastructure.Sharing;

/// <summary>A record that every node stores. Merging two copies gives the same result in any order.</summary>
internal interface IReplicated
{
    string Id { get; }
}

/// <summary>The records of one kind on a node, or a part of them.</summary>
/// <param name="Records">The records that exist.</param>
/// <param name="Removed">Ids of deleted records. They are kept for ever, so that no merge restores a record.</param>
internal sealed record Replica<T>(ImmutableArray<T> Records, ImmutableArray<string> Removed) where T : IReplicated;

/// <summary>A message between the APIs: digests to compare, or records to merge.</summary>
internal sealed record SyncMessage<T> where T : IReplicated
{
    /// <summary>One digest for each bucket of the sender's records.</summary>
    public ImmutableArray<string>? Digests { get; init; }

    /// <summary>Whether a receiver whose digests differ replies with its own.</summary>
    public bool Asks { get; init; }

    public Replica<T>? Part { get; init; }
}

/// <summary>Orders the changes of a record, whatever the clocks of the nodes show.</summary>
internal static class ChangeStamp
{
    /// <summary>The stamp of a local change, in microseconds since 1970.</summary>
    /// <remarks>The stamp <c>last + 1</c> is left for a derived change, such as a stronger hash.</remarks>
    public static long After(long last, long now) => Math.Max(now, last + 2);
}
