using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// The current line of a table such as <c>show stat</c>, its fields found by the names in the first line. It creates
/// strings only on request: thousands of servers have a million fields, and a collection pauses the heartbeats.
/// </summary>
internal sealed class StatRow
{
    private readonly Dictionary<string, int> columns = new(StringComparer.Ordinal);
    private readonly List<ReadOnlyMemory<char>> fields = [];
    private readonly char separator;

    public StatRow(ReadOnlyMemory<char> header, char separator)
    {
        this.separator = separator;
        MoveTo(header);
        for (var i = 0; i < fields.Count; i++) columns.TryAdd(fields[i].ToString(), i);
    }

    public StatRow MoveTo(ReadOnlyMemory<char> line)
    {
        fields.Clear();
        var text = line.Span;
        var (start, isQuoted) = (0, false);
        for (var i = 0; i < text.Length; i++)
        {
            isQuoted ^= text[i] == '"';
            if (text[i] != separator || isQuoted) continue;
            fields.Add(line[start..i]);
            start = i + 1;
        }

        fields.Add(line[start..]);
        return this;
    }

    public string Text(string column) =>
        StatusText.Shortened(Field(column).ToString().Replace("\"\"", "\"", StringComparison.Ordinal));

    public long Number(string column) => StatusText.Number(Field(column));

    public long? NumberOrNone(string column) => Field(column).IsEmpty ? null : Number(column);

    public HaproxyTraffic Traffic() => new()
    {
        Sessions = Number("scur"),
        SessionsMax = Number("smax"),
        SessionsLimit = NumberOrNone("slim"),
        SessionsTotal = Number("stot"),
        SessionRate = Number("rate"),
        RequestsTotal = NumberOrNone("req_tot"),
        BytesIn = Number("bin"),
        BytesOut = Number("bout"),
        DeniedRequests = Number("dreq"),
        DeniedResponses = Number("dresp"),
        RequestErrors = Number("ereq"),
        ConnectionErrors = Number("econ"),
        ResponseErrors = Number("eresp"),
        Retries = Number("wretr"),
        Redispatches = Number("wredis"),
        ResponseTimeMs = NumberOrNone("rtime"),
        Responses =
        [
            Number("hrsp_1xx"), Number("hrsp_2xx"), Number("hrsp_3xx"), Number("hrsp_4xx"), Number("hrsp_5xx"),
            Number("hrsp_other"),
        ],
    };

    private ReadOnlySpan<char> Field(string column)
    {
        var text = columns.TryGetValue(column, out var at) && at < fields.Count ? fields[at].Span : [];
        return text is ['"', .. var quoted, '"'] ? quoted : text;
    }
}
