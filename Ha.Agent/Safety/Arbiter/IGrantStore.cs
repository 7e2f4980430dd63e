using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>
/// Where a cluster's grant record is stored. Every write is a compare-and-swap, so concurrent or delayed writes cannot
/// overwrite each other.
/// </summary>
internal interface IGrantStore
{
    /// <summary>The record as last read or written.</summary>
    GrantRecord? Known { get; }

    /// <exception cref="ArbiterException">The store did not respond.</exception>
    GrantRecord? Read(MonotonicTime until);

    /// <summary>
    /// Swaps <see cref="Known"/> for a new record. On a conflict, caches the stored one and returns false.
    /// </summary>
    /// <exception cref="ArbiterException">The store did not respond; the write may have succeeded.</exception>
    bool Replace(GrantRecord next, MonotonicTime until);

    /// <summary>Discards the cached record, which may be stale.</summary>
    void Forget();
}
