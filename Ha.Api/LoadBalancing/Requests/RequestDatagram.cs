using System.Buffers;
using System.Collections.Frozen;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>Turns HAProxy's <see cref="RequestLogFormat"/> into a <see cref="RequestLine"/>.</summary>
/// <param name="modeOf">The setting of a service, by its id.</param>
/// <param name="times">Gets the response time of each recorded request.</param>
internal sealed class RequestDatagram(Func<string, RequestLogMode> modeOf, ResponseTimes times)
{
    private const int MaxFieldLength = 1024;
    private const string NoRequest = "<BADREQ>";

    private static readonly FrozenDictionary<string, RequestRule?> Rules =
        Enum.GetValues<RequestRule>().ToFrozenDictionary(static rule => $"{rule}", static rule => (RequestRule?)rule);

    /// <summary>Writes nothing for a foreign datagram, or a service whose log is off.</summary>
    public void Write(ReadOnlySpan<byte> datagram, long micros, IBufferWriter<byte> output)
    {
        var text = Encoding.Latin1.GetString(datagram);
        var start = text.IndexOf(RequestLogFormat.Start, StringComparison.Ordinal);
        if (start < 0) WriteConnectionError(text, micros, output);
        else WriteRequest(text[(start + RequestLogFormat.Start.Length)..], micros, output);
    }

    // HAProxy's "error log format", after the syslog header. Another format would also change the user's own log.
    private static void WriteConnectionError(string text, long micros, IBufferWriter<byte> output)
    {
        if (text.Length > MaxFieldLength || text.TrimEnd().AsSpan().ContainsAnyExceptInRange(' ', '~')
            || text.TrimEnd().Split(' ', 11) is not [_, _, _, _, _, _, "-", var client, ['[', ..], var bind, var error]
            || ProxyNames.AddressOf(bind.Split('/')[0]) is not { } listen) return;

        Encoding.ASCII.GetBytes($"{micros:D16} {RequestLogQuery.NoService} --- PR 0 - - 0 "
            + $"{RequestLine.RuleSign}{RequestRule.Handshake} {client[..Math.Max(0, client.LastIndexOf(':'))]} - "
            + $"{listen} {error.Replace(' ', '_')}\n", output);
    }

    // A frontend logs under its own name what it has not routed. Its other responses may be a service's raw lines.
    private static RequestRule? RuleOfFrontend(string proxy, string status, string method) =>
        ProxyNames.AddressOf(proxy) is null ? null
        : method == NoRequest || status == "400" ? RequestRule.InvalidRequest
        : status == "-" ? RequestRule.NoService : null;

    // A client chooses the path and the host, and any local process can send a datagram.
    private static string[] Fields(string text, out string mark)
    {
        var plain = new StringBuilder();
        var at = 0;
        for (; at < text.Length && text[at] != '"'; at++)
        {
            if (text[at] == '\\' && ++at == text.Length) break;
            plain.Append(text[at] is >= ' ' and <= '~' ? text[at] : '_');
        }

        mark = text.AsSpan(at).StartsWith(RequestLogFormat.MarkStart, StringComparison.Ordinal)
            ? text[(at + RequestLogFormat.MarkStart.Length)..].Split('"', 2)[0] : "";
        return [.. plain.ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static field => field.Length <= MaxFieldLength ? field : field[..MaxFieldLength])];
    }

    private void WriteRequest(string text, long micros, IBufferWriter<byte> output)
    {
        if (Fields(text, out var mark) is not [var backend, var server, var client, var status, var bytes, var connect,
            var response, var total, { Length: 2 } code, var method, var path, .. var host]) return;

        var service = ProxyNames.ServiceOf(backend);
        var rule = Rules.GetValueOrDefault(mark) ?? (service is null ? RuleOfFrontend(backend, status, method) : null);
        var mode = service is not null ? modeOf(service) : rule is null ? RequestLogMode.Off : RequestLogMode.On;
        if (mode == RequestLogMode.Off) return;

        if (method == NoRequest) (method, path) = ("-", "-");
        if (host is [_, TestRequestLines.LogMark]) method += RequestLine.TestSuffix;
        if (mode != RequestLogMode.Full && path.Split('?', 2) is [var plain, _]) path = $"{plain}?***";
        if (server == "<NOSRV>") server = rule is null ? "-" : $"{RequestLine.RuleSign}{rule}";
        Encoding.ASCII.GetBytes(
            $"{micros:D16} {service ?? RequestLogQuery.NoService} {(status.Length == 3 ? status : "---")} {code} "
            + $"{bytes} {connect} {response} {total} {server} {client} {method} {host.FirstOrDefault("-")} {path}\n",
            output);

        var count = mark == RequestLogFormat.SampleMark ? RequestLogFormat.SampleSize : 1;
        if (count > 1) RequestLine.WriteSkipped(output, micros, count - 1);
        if (service is not null && int.TryParse(response, out var time) && time >= 0) times.Add(service, time, count);
    }
}
