using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>One search in the lines of one node. It allocates only for matches.</summary>
internal sealed class RequestSearch(RequestLogQuery query, string node)
{
    /// <summary>The JSON of a page must fit into one message between the nodes.</summary>
    private const int MaxPageLength = PeerTopic.DefaultMaxLength - (16 << 10);

    private readonly byte[] service = Encoding.UTF8.GetBytes(query.Service);
    private readonly byte[] serviceAndClass = query.Service == RequestLogQuery.AnyService ? []
        : Encoding.UTF8.GetBytes($" {query.Service} "
            + (query.Status is { } range && range.First / 100 == range.Last / 100 ? $"{range.First / 100}" : ""));
    private readonly byte[][] texts = [.. Spellings(query.Text?.Trim().ToLowerInvariant() ?? "")
        .Select(static spelling => Encoding.UTF8.GetBytes(spelling))];
    private readonly byte[] server = Encoding.UTF8.GetBytes(query.Server is null ? "" : $"{query.Server} ");
    private readonly long to = query.To is { } end ? RequestLine.ToMicros(end) : long.MaxValue;
    private readonly long from = query.From is { } start ? RequestLine.ToMicros(start) : 0;
    private readonly List<LoggedRequest> found = [];
    private readonly SiteCounts? counts = query.Counted is { } sites ? new(sites) : null;
    private readonly ClientCounts? clients = query.CountsClients ? new() : null;
    private byte[] lowerCase = [];
    private long skipped;

    public RequestLogPage Run(RequestFiles files, CancellationToken cancel)
    {
        files.ReadBackwards(to, Read, cancel);
        return Cut(found, query.Limit) with { Skipped = skipped, Counts = counts?.Result, Clients = clients?.Result };
    }

    /// <summary>Combines the nodes' pages. It ends where the first of them does, so that the next misses nothing.
    /// </summary>
    public static RequestLogPage Merge(IReadOnlyList<RequestLogPage> pages, int limit)
    {
        var end = pages.Where(static page => page is { HasMore: true, Items.IsEmpty: false })
            .Max(static page => (DateTimeOffset?)page.Items[^1].At);
        var merged = Cut([.. pages.SelectMany(static page => page.Items).Where(request => !(request.At < end))
            .OrderByDescending(static request => request.At)], limit);
        return merged with
        {
            HasMore = merged.HasMore || end is not null, Skipped = pages.Sum(static page => page.Skipped),
            Warnings = [.. pages.SelectMany(static page => page.Warnings)],
            Clients = pages.All(static page => page.Clients is null) ? null
                : ClientCounts.Sum(pages.SelectMany(static page => page.Clients ?? []), limit),
            // A sum without one node's share could make a busy site look unused.
            Counts = pages.All(static page => page.Counts is not null)
                ? pages.Select(static page => page.Counts).Aggregate(static (sum, next) =>
                    [.. sum!.Value.Zip(next!.Value, static (one, other) => one + other)]) : null,
        };
    }

    // A line has no scheme, and a space between the host and the path.
    private static IEnumerable<string> Spellings(string text)
    {
        if (text.Length > 0) yield return text;
        var url = text.Split("://", 2) is ["http" or "https", var rest] ? rest : text;
        var stored = url.IndexOf('/', StringComparison.Ordinal) is > 0 and var slash ? url.Insert(slash, " ") : url;
        if (stored != text) yield return stored;
    }

    private static RequestLogPage Cut(List<LoggedRequest> newestFirst, int limit)
    {
        var length = 0;
        ImmutableArray<LoggedRequest> items =
            [.. newestFirst.Take(limit).TakeWhile(request => (length += MaxJsonLength(request)) <= MaxPageLength)];
        return new() { Items = items, HasMore = items.Length < newestFirst.Count };
    }

    // Escaping doubles a character at most.
    private static int MaxJsonLength(LoggedRequest request) => 250 + (request.Service?.Length ?? 0) + (2 * ((string?[])
        [request.Node, request.Client, request.Method, request.Host, request.Path, request.Server, request.Outcome])
        .Sum(static field => field?.Length ?? 0));

    private bool Read(ReadOnlySpan<byte> lines)
    {
        // Searching a whole block is several times faster than reading its lines.
        var mayMatch = lines.IndexOf(serviceAndClass) >= 0 && lines.IndexOf(server) >= 0
            && HasText(lines);
        if (!mayMatch && lines.IndexOf(" ! "u8) < 0 && new RequestLine(lines).Micros >= from) return true;
        while (!lines.IsEmpty)
        {
            var start = lines[..^1].LastIndexOf((byte)'\n') + 1;
            var line = new RequestLine(lines[start..^1]);
            lines = lines[..start];
            var micros = line.Micros;
            if (micros == 0 || micros >= to) continue;
            if (micros < from) return false;
            skipped += line.Skipped;
            if (!mayMatch || !Matches(line)) continue;
            if (counts is not null) counts.Add(line);
            else if (clients is not null) clients.Add(line);
            else if (line.Read(node, query.MasksQueries) is { } request && !IsOmitted(request)) found.Add(request);
            // One more shows that the page is not the last.
            if (found.Count > query.Limit) return false;
        }

        return true;
    }

    // A redirect to HTTPS has matched a service, although its line cannot say which.
    private bool IsOmitted(LoggedRequest request) =>
        (request.IsTest == true && query.OmittedTesters?.Contains(request.Client) == true)
        || (request.Rule == RequestRule.HttpsRedirect && query.Service == RequestLogQuery.NoService);

    private bool Matches(RequestLine line)
    {
        if ((query.Service != RequestLogQuery.AnyService && !line.Service.SequenceEqual(service)) || !line.IsComplete
            || (query.Status is { } range && (line.Status < range.First || line.Status > range.Last))
            || (query.SlowerThanMs is { } least && line.TotalMs <= least)
            || (query.OnlyFailed && line.Status < 500 && line.HasEndedNormally)) return false;
        if (server.Length + texts.Length == 0) return true;
        var fields = line.Searchable;
        if (query.MasksQueries && fields.IndexOf((byte)'?') is >= 0 and var end) fields = fields[..end];
        return fields.StartsWith(server) && HasText(fields);
    }

    private bool HasText(ReadOnlySpan<byte> bytes)
    {
        if (texts.Length == 0) return true;

        var lowered = LowerCase(bytes);
        foreach (var text in texts)
        {
            if (lowered.IndexOf(text) >= 0) return true;
        }

        return false;
    }

    private ReadOnlySpan<byte> LowerCase(ReadOnlySpan<byte> bytes)
    {
        if (lowerCase.Length < bytes.Length) lowerCase = new byte[bytes.Length * 2];
        Ascii.ToLower(bytes, lowerCase, out var length);
        return lowerCase.AsSpan(0, length);
    }
}
