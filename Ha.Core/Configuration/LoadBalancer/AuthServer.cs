using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The server of a service's forward authentication. A script asks it through a relay, which leaves TLS, DNS and the
/// health check to HAProxy, and limits the requests in progress.
/// </summary>
public sealed class AuthServer
{
    private const int MaxRequests = 64, MaxWaiting = 1024;

    private readonly ServiceDefinition service;
    private readonly ForwardAuthentication settings;
    private readonly HttpUrl url;
    private readonly AuthPreset preset;

    internal AuthServer(ServiceDefinition service, ForwardAuthentication settings)
    {
        (this.service, this.settings, url) = (service, settings, HttpUrl.TryParse(settings.Url)!);
        preset = AuthPreset.Of(settings.Provider, url)!;
    }

    /// <summary>A service whose health check is a request without credentials.</summary>
    public ServiceDefinition AnonymousCheck => Checked(Endpoint);

    /// <summary>The backend of the server's pages on the protected site; null if it has none.</summary>
    internal ServiceBackend? SignIn => preset.PublicPath is not { } path ? null : new(service, Checked("/") with
    {
        Id = service.Id + ProxyNames.SignInSuffix, Check = new() { Type = ServerCheckType.None }, Timeouts = null,
        Deny = service.Deny, RateLimit = service.RateLimit, TrustedProxies = service.TrustedProxies,
        Hsts = service.Hsts, ForwardHeaders = true,
        RequestHeaders = [.. HostHeader, new() { Name = "X-Forwarded-Uri" }],
        BackendLines = [$"default-server maxconn {MaxRequests}", "timeout queue 3s"],
    }, path);

    internal bool NeedsHttps => preset.NeedsHttps;

    private string Endpoint => preset.TargetOf(url);

    private string Backend => ProxyNames.Backend(service) + ProxyNames.AuthSuffix;

    private string Relay => ProxyNames.Backend(service) + ProxyNames.AuthRelaySuffix;

    private ImmutableArray<ServiceHeader> HostHeader =>
        url.IsTls ? [new() { Name = "Host", Value = url.Address.Host }] : [];

    /// <param name="service">A valid service, with the content of its access lists.</param>
    public static AuthServer? Of(ServiceDefinition service) =>
        SettingsIn(service).FirstOrDefault() is { } found ? new(service, found) : null;

    /// <summary>The services that ask a server which they did not ask before.</summary>
    public static IEnumerable<ServiceDefinition> NewIn(ServiceTopology next, ServiceTopology old) =>
        next.Services.Where(service => Of(service) is { } server && !old.Services.Any(known =>
            known.Id == service.Id && ServiceEquality.AreEqual(Of(known)?.AnonymousCheck, server.AnonymousCheck)));

    /// <summary>Those of a service and its paths, which all ask the same endpoint.</summary>
    internal static IEnumerable<ForwardAuthentication> SettingsIn(ServiceDefinition service) =>
        AccessRules.In(service).Select(static entry => entry.Access.ForwardAuth).OfType<ForwardAuthentication>();

    internal void WriteRules(string condition, RenderContext context, HaproxyWriter output)
    {
        var identity = preset.Identity.Union(settings.IdentityHeaders.Select(static name => name.ToLowerInvariant()));
        // Each waiting request may hold one of HAProxy's connections.
        var waiting = Math.Clamp((context.MaxConnections ?? int.MaxValue) / 2, 1, MaxWaiting);
        output.Line($"http-request lua.ha_authenticate abns@{Relay} {waiting} {Quote(Endpoint)} "
            + $"{preset.Admission(url)} {string.Join(',', identity)} {Quote(preset.SignIn ?? "-")}{If(condition)}");
        output.Line($"http-request deny deny_status 503{If(condition, "!{ var(txn.ha_admitted) -m found }")}");
    }

    internal void WriteRelay(RenderContext context, HaproxyWriter output)
    {
        var total = context.MaxConnections ?? int.MaxValue;
        output.Begin("frontend", Relay);
        output.Line($"bind abns@{Relay}");
        output.Line($"maxconn {Math.Clamp(total / 10, 1, MaxRequests)}");
        output.Line($"backlog {Math.Min(total, MaxWaiting)}");
        output.Line("no log");
        output.Line("timeout client 5s");
        output.Line("option idle-close-on-response");
        output.Line($"default_backend {Backend}");
        BackendSection.WriteAlone(Checked(preset.HealthPath ?? Endpoint), context, output);
    }

    private ServiceDefinition Checked(string path) => new()
    {
        Id = service.Id + ProxyNames.AuthSuffix, ServerAuthorities = service.ServerAuthorities, ForwardHeaders = false,
        Servers = [new() { Address = $"{url.Address}", Tls = url.IsTls ? ServerTls.Verified : null }],
        Check = new() { Type = ServerCheckType.Http, Path = path, Host = $"{url.Address}", Status = "200-499" },
        Timeouts = new() { Connect = "2s", Server = "3s" }, RequestHeaders = HostHeader,
        BackendLines = ["http-reuse always", "retries 1", "retry-on empty-response"],
    };
}
