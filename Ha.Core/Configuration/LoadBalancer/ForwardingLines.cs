using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The lines of a backend that decide who the client is, and tell the servers.</summary>
internal sealed class ForwardingLines(ServiceBackend backend, HaproxyWriter output)
{
    /// <summary>The X-Forwarded-Proto that arrived, before the frontend has replaced it.</summary>
    public const string ProtocolVariable = "txn.ha_protocol";

    private const string ForwardedFor = "X-Forwarded-For";

    /// <summary>The longest chain of trusted proxies. HAProxy has no loops.</summary>
    private const int MaxProxies = 4;

    private readonly ServiceDefinition service = backend.Settings;

    /// <summary>The condition for a response that may be sent only over HTTPS; empty if all are.</summary>
    public string IsSecure => service.PlainHttp == true ? "{ ssl_fc }"
        : Redirecting.Any() ? "!{ var(txn.ha_insecure) -m found }" : "";

    private IEnumerable<ServiceListener> Redirecting => ServiceListener.Of(backend.Owner)
        .Where(static listener => listener is { RedirectPort: not null, ReachesBackend: true });

    public static string RedirectToHttps(int port) => "http-request redirect code 308 prefix "
        + $@"'https://%[req.hdr(host),regsub(:\d+$,)]{(port == ServiceListener.HttpsPort ? "" : $":{port}")}'";

    public void WriteClient(ClientHeaders headers)
    {
        output.Networks("ha_proxy", service.TrustedProxies?.Networks ?? []);
        headers.WriteBackend(backend.Owner, output);
        if (service.TrustedProxies is { } proxies) WriteTrustedProxies(proxies);
    }

    public void WriteHeaders()
    {
        if (service is not { ForwardHeaders: not false, RedirectTo: null }) return;
        output.Line("http-request set-header X-Real-IP %[src]");
        // With trusted proxies, only theirs are left.
        output.Line("http-request set-header X-Forwarded-Host %[req.fhdr(host)]"
            + (service.TrustedProxies is null ? "" : " unless { req.fhdr(x-forwarded-host) -m found }"));
    }

    private void WriteRedirects()
    {
        if (!Redirecting.Any()) return;
        output.Mark(RequestRule.HttpsRedirect);
        output.Line("http-request set-var(txn.ha_insecure) int(1) "
            + $"unless {{ ssl_fc }} || ha_proxy {{ var({ProtocolVariable}) -m str https }}");
        foreach (var listener in Redirecting)
        {
            output.Line(RedirectToHttps(listener.RedirectPort!.Value) + If(
                "{ var(txn.ha_insecure) -m found }", $"{{ fe_name -m str {ProxyNames.Frontend(listener.Address)} }}"));
        }
    }

    private void WriteTrustedProxies(TrustedProxies proxies)
    {
        var header = proxies.Header ?? ForwardedFor;
        WriteRedirects();
        if (proxies.Header is not null)
            output.Line($"{ClientHeaders.RemovalOf(ClientHeaders.PatternOf(header))} unless ha_proxy");
        output.Line($"http-request set-header X-Forwarded-Proto %[var({ProtocolVariable})] "
            + $"if ha_proxy {{ var({ProtocolVariable}) -m str http https }}");
        // HAProxy reads a port only after an IPv4 address.
        output.Line($@"http-request replace-value {header} '^\[([^]]+)\](:\d+)?$' '\1'");
        // From the right, for as long as the sender is trusted and has named an address. The rest may be forged.
        var named = "";
        for (var hop = 1; hop <= MaxProxies; hop++)
        {
            output.Line($"http-request set-src req.hdr_ip({header},-{hop}) if ha_proxy{named}");
            named += $" {{ req.hdr_ip({header},-{hop}) -m found }}";
        }

        // The frontend's option forwardfor then adds the client.
        output.Line($"http-request del-header {ForwardedFor}");
        ClientHeaders.WriteOtherSpellings(output);
    }
}
