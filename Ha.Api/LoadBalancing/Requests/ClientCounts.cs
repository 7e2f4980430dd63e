using System.Runtime.InteropServices;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>Counts the requests of each client. It allocates only for a new client.</summary>
internal sealed class ClientCounts
{
    /// <summary>A search reads backwards, so it ignores the clients that have been absent for the longest.</summary>
    private const int MaxClients = 100_000;

    private const int MaxLength = 64;

    private readonly Dictionary<string, (long Requests, long Errors)> counts = new(StringComparer.Ordinal);

    /// <summary>More than a page shows, so that the sums over the nodes are right.</summary>
    public ImmutableArray<ClientCount> Result => Top(
        counts.Select(static one => new ClientCount(one.Key, one.Value.Requests, one.Value.Errors)),
        RequestLogQuery.MaxLimit);

    public static ImmutableArray<ClientCount> Sum(IEnumerable<ClientCount> parts, int limit) => Top(
        parts.GroupBy(static part => part.Client, static (client, same) =>
            new ClientCount(client, same.Sum(static one => one.Requests), same.Sum(static one => one.Errors))), limit);

    /// <summary>Test requests do not count.</summary>
    public void Add(RequestLine line)
    {
        var fields = line.Searchable;
        Span<char> text = stackalloc char[MaxLength];
        _ = Take(ref fields);
        var address = Take(ref fields);
        if (Take(ref fields).EndsWith(":test"u8) || !Encoding.ASCII.TryGetChars(address, text, out var length)) return;
        var lookup = counts.GetAlternateLookup<ReadOnlySpan<char>>();
        if (length == 0 || (counts.Count >= MaxClients && !lookup.ContainsKey(text[..length]))) return;
        ref var count = ref CollectionsMarshal.GetValueRefOrAddDefault(lookup, text[..length], out _);
        count = (count.Requests + 1, count.Errors + (line.Status >= 400 ? 1 : 0));
    }

    private static ImmutableArray<ClientCount> Top(IEnumerable<ClientCount> all, int limit) =>
    [
        .. all.OrderByDescending(static one => one.Requests).ThenBy(static one => one.Client, StringComparer.Ordinal)
            .Take(limit),
    ];

    private static ReadOnlySpan<byte> Take(ref ReadOnlySpan<byte> fields)
    {
        var end = fields.IndexOf((byte)' ');
        var first = fields[..Math.Max(0, end)];
        fields = fields[(end + 1)..];
        return first;
    }
}
