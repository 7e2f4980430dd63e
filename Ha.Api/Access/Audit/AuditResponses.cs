namespace Ha.Api.Access.Audit;

/// <summary>Responds to another node's query with entries, or with the digests of smaller ranges.</summary>
internal static class AuditResponses
{
    public const int MaxParts = 16;
    private const int MaxEntries = 32;

    public static AuditMessage To(AuditDigest query, AuditStore store, string localNode)
    {
        var response = new AuditMessage { RespondsTo = query.Range };
        var own = store.Digest(query.Range);
        if (own.Count == 0 || own == query) return response;
        if (query.Count > 0 && own.Count > MaxEntries) return response with { Parts = [.. Split(own, store)] };

        var rows = store.Newest(query.Range, MaxEntries);
        var entries = AuditMessage.Fit(rows, localNode);
        return entries.IsEmpty || entries.Length >= own.Count ? response with { Entries = entries } : response with
        {
            Entries = entries, Parts = [store.Digest(query.Range with { To = rows[entries.Length - 1].Key })],
        };
    }

    private static IEnumerable<AuditDigest> Split(AuditDigest whole, AuditStore store)
    {
        var size = Math.Max(MaxEntries / 2, (whole.Count + MaxParts - 1) / MaxParts);
        var rest = whole.Range;
        for (var left = whole.Count; left > size && store.NthNewest(rest, size) is { } boundary; left -= size)
        {
            yield return store.Digest(rest with { From = boundary });
            rest = rest with { To = boundary };
        }

        yield return store.Digest(rest);
    }
}
