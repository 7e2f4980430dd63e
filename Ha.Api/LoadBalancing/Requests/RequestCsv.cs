using Ha.Api.Rest.Requests;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>The request log as CSV. New columns go to the end, because clients may read them by position.</summary>
internal static class RequestCsv
{
    public const int MaxRequests = 10_000;

    private const string Header =
        "time,node,service,client,method,host,path,status,server,rule,outcome,bytes,connectMs,responseMs,totalMs";

    /// <summary>Writes the newest matches, and then a row for each reason why some may be missing.</summary>
    public static async Task WriteAsync(
        Stream body, RequestLogQuery query, Func<RequestLogQuery, Task<RequestLogPage>> search)
    {
        await using var output = new StreamWriter(body, leaveOpen: true) { NewLine = "\r\n" };
        await output.WriteLineAsync(Header);
        var (left, skipped, notes) = (MaxRequests, 0L, new HashSet<string>());
        RequestLogPage page;
        do
        {
            page = await search(query with { Limit = Math.Min(left, RequestLogQuery.MaxLimit) });
            foreach (var request in page.Items) await output.WriteLineAsync(Line(request));
            notes.AddRange(page.Warnings);
            (left, skipped) = (left - page.Items.Length, skipped + page.Skipped);
            query = query with { To = page.Items.LastOrDefault()?.At };
        }
        while (page is { HasMore: true, Items.IsEmpty: false } && left > 0);

        if (skipped > 0) notes.Add(RequestLogMessages.RequestLogSampled(skipped).Text);
        if (page.HasMore) notes.Add(RequestLogMessages.RequestExportCut(MaxRequests).Text);
        foreach (var note in notes)
            await output.WriteLineAsync(Csv.Line(Header.Split(',').Select(name => name == "outcome" ? note : null)));
    }

    private static string Line(LoggedRequest request) => Csv.Line(
    [
        $"{request.At.UtcDateTime:O}", request.Node, request.Service, request.Client, request.Method, request.Host,
        request.Path, $"{request.Status}", request.Server, JsonNamingPolicy.CamelCase.ConvertName($"{request.Rule}"),
        request.Outcome, $"{request.Bytes}", $"{request.ConnectMs}", $"{request.ResponseMs}", $"{request.TotalMs}",
    ]);
}
