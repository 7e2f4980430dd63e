using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The lines of a backend that compress or replace responses.</summary>
internal sealed class ResponseLines(ServiceBackend backend, HaproxyWriter output)
{
    /// <summary>Set for a CORS preflight that has passed without credentials.</summary>
    public const string PreflightVariable = "txn.ha_preflight";

    private const int MaxCookies = 8;

    // Without text/event-stream, whose events must not wait in a buffer.
    private const string CompressedTypes = "text/html text/plain text/css text/csv text/xml text/javascript "
        + "application/javascript application/json application/xml application/xhtml+xml image/svg+xml";

    // A list may be spread over several lines.
    private static readonly (string Name, int Line)[] PreflightHeaders =
    [
        .. from name in (string[])["Allow-Origin", "Allow-Credentials", "Allow-Private-Network", "Max-Age"]
           select ($"Access-Control-{name}", 1),
        .. from name in (string[])["Access-Control-Allow-Methods", "Access-Control-Allow-Headers", "Vary"]
           from line in Enumerable.Range(1, 4)
           select (name, line),
    ];

    private readonly ServiceDefinition service = backend.Settings;

    /// <summary>Follows the service's own response headers, because a replacement ends the rules.</summary>
    public void Write()
    {
        if (backend.Zones.Exists(static zone => zone.Access.ForwardAuth is not null)) WriteRefreshedCookies();
        if (backend.Zones.Exists(static zone => zone.Access.AllowPreflight == true)) WritePreflight();
        if (!service.ErrorPages.IsEmpty) WriteErrorPages();
        if (service.Compression != true) return;
        output.Line("compression algo gzip");
        output.Line($"compression type {CompressedTypes}");
    }

    // The digest makes a changed page visible in the configuration's diff.
    public void WritePage(int status, string html) => output.Line(
        $"http-error status {status} content-type 'text/html; charset=utf-8' "
        + $"file {Quote(output.AddSharedFile($"pages/{backend.Owner.Id}", "html", html))} hdr Cache-Control no-store");

    // These rules also apply to HAProxy's own responses, such as redirects and error pages.
    private void WriteRefreshedCookies()
    {
        foreach (var cookie in Enumerable.Range(1, MaxCookies).Select(static number => $"var(txn.ha_cookie{number})"))
            output.Line($"http-after-response add-header Set-Cookie %[{cookie}] if {{ {cookie} -m found }}");
    }

    // Some applications respond to OPTIONS as to GET.
    private void WritePreflight()
    {
        var isPreflight = If($"{{ var({PreflightVariable}) -m found }}");
        foreach (var (index, (name, line)) in PreflightHeaders.Index())
            output.Line($"http-response set-var(txn.ha_cors{index}) res.fhdr({name},{line}){isPreflight}");
        output.Line("http-response return status 204" + string.Concat(
            PreflightHeaders.Select(static (one, at) => $" hdr {one.Name} %[var(txn.ha_cors{at})]")) + isPreflight);
    }

    // The clients of an API need the server's own errors, and every client needs its challenge.
    private void WriteErrorPages()
    {
        output.Line("http-request set-var(txn.ha_browser) int(1) if { req.fhdr(accept) -m sub text/html }");
        foreach (var page in service.ErrorPages)
        {
            WritePage(page.Status, page.Html);
            if (page.Status == 401) continue;
            output.Line($"http-response deny deny_status {page.Status}"
                + If($"{{ status {page.Status} }}", "{ var(txn.ha_browser) -m found }"));
        }
    }
}
