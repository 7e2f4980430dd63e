using Ha.Api.Infrastructure.Sharing;

namespace Ha.Api.Access.Tokens;

/// <summary>The token of one scope after a renewal.</summary>
/// <param name="Id">Name of the scope.</param>
/// <param name="Sha256">Hash of the token.</param>
/// <param name="Stamp">Orders concurrent renewals (<see cref="ChangeStamp"/>).</param>
internal sealed record TokenRecord(string Id, string Sha256, long Stamp) : IReplicated;

/// <summary>
/// Decides which tokens a node accepts. Until the first renewal of a scope, the node's own file decides. From then on
/// the replicated record does, and a file matters only when it changes, so a stale file has no effect.
/// </summary>
/// <param name="Renewed">The last renewal of each scope; replicated.</param>
/// <param name="Replaced">Hashes of replaced tokens; replicated and kept for ever.</param>
/// <param name="Local">For each scope, the hash of the token in this node's file when it was last read.</param>
internal sealed record TokenState(
    ImmutableDictionary<string, TokenRecord> Renewed, ImmutableHashSet<string> Replaced,
    ImmutableDictionary<string, string> Local)
{
    public static readonly TokenState Empty =
        new(ImmutableDictionary<string, TokenRecord>.Empty, [], ImmutableDictionary<string, string>.Empty);

    /// <summary>The hash of the valid token; null when the scope has none.</summary>
    public string? Accepted(string scope) => !Renewed.TryGetValue(scope, out var record)
        ? Local.GetValueOrDefault(scope)
        : Replaced.Contains(record.Sha256) ? null : record.Sha256;

    /// <summary>Makes a token the valid one, unless it has been replaced already.</summary>
    public TokenState Renew(string scope, string hash, long now)
    {
        var last = Renewed.GetValueOrDefault(scope);
        if (hash == last?.Sha256 || Replaced.Contains(hash)) return this;
        return this with
        {
            Renewed = Renewed.SetItem(scope, new(scope, hash, ChangeStamp.After(last?.Stamp ?? 0, now))),
            Replaced = last is null ? Replaced : Replaced.Add(last.Sha256),
        };
    }

    /// <summary>Applies this node's file. A null hash is a deleted file, which revokes its token.</summary>
    public TokenState WithLocal(string scope, string? hash, long now)
    {
        var previous = Local.GetValueOrDefault(scope);
        if (hash == previous) return this;
        if (hash is null) return this with { Local = Local.Remove(scope), Replaced = Replaced.Add(previous!) };
        var next = this with { Local = Local.SetItem(scope, hash) };
        if (previous is null) return next;
        if (Renewed.ContainsKey(scope)) next = next.Renew(scope, hash, now);
        // A stale file that overwrites the valid token must not revoke it.
        return previous == next.Accepted(scope) ? next : next with { Replaced = next.Replaced.Add(previous) };
    }

    /// <summary>Merges another node's records: a replaced token loses, and otherwise the earlier one.</summary>
    public TokenState Merge(Replica<TokenRecord> theirs)
    {
        var (renewed, replaced) = (Renewed, Replaced.Union(theirs.Removed));
        foreach (var record in theirs.Records)
        {
            TokenRecord[] candidates = [renewed.GetValueOrDefault(record.Id, record), record];
            var winner = candidates.OrderBy(candidate => !replaced.Contains(candidate.Sha256))
                .ThenBy(static candidate => candidate.Stamp)
                .ThenBy(static candidate => candidate.Sha256, StringComparer.Ordinal).Last();
            renewed = renewed.SetItem(record.Id, winner);
            foreach (var loser in candidates.Where(candidate => candidate.Sha256 != winner.Sha256))
                replaced = replaced.Add(loser.Sha256);
        }

        return renewed == Renewed && replaced.Count == Replaced.Count
            ? this : this with { Renewed = renewed, Replaced = replaced };
    }
}
