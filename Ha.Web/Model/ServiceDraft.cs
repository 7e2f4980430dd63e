using Ha.Core.Configuration.LoadBalancer;
using static Ha.Web.Model.FormText;

namespace Ha.Web.Model;

/// <summary>
/// The input of the service form. Fields that do not apply to the protocol are kept, but not sent. A field that the
/// form lacks keeps its value.
/// </summary>
public sealed class ServiceDraft(ServiceDefinition service)
{
    private const string HttpPort = "80";
    private const string HttpsPort = "443";

    private string? suggestedPort;

    public string? Id { get; set; } = service.Id;

    /// <summary>The protocol. Leaving HTTP resets the visible choices that need it.</summary>
    public ServiceMode Mode
    {
        get;
        set
        {
            field = value;
            if (!IsHttp && Persistence == SessionPersistence.Cookie) Persistence = SessionPersistence.None;
            if (!IsHttp && Balance == BalanceMethod.Uri) Balance = BalanceMethod.RoundRobin;
            if (!IsForwarded) Protocol = ForwardedProtocol.Tcp;
        }
    } = service.Mode ?? ServiceMode.Http;

    /// <summary>The default health check follows it.</summary>
    public ForwardedProtocol Protocol
    {
        get;
        set
        {
            if (Check.Type == DefaultCheck(field)) Check.Type = DefaultCheck(value);
            field = value;
        }
    } = service.Protocol ?? ForwardedProtocol.Tcp;

    public bool Mirror { get; set; } = service.Mirror ?? true;
    public bool PreserveClientAddress { get; set; } = service.PreserveClientAddress ?? false;
    public string? Haproxy { get; set; } = service.Haproxy;
    public List<ListenDraft> Listen { get; } = [.. service.Listen.Select(ListenDraft.Of)];
    public string? Hosts { get; set; } = Join(service.Hosts);
    public string? Paths { get; set; } = Join(service.Paths);
    public List<string> Certificates { get; } = [.. service.Certificates];
    public bool RedirectToHttps { get; set; } = service.RedirectToHttps ?? false;
    public bool PlainHttp { get; set; } = service.PlainHttp ?? false;
    public bool NotFound { get; set; } = service.NotFound ?? false;

    /// <summary>Whether the agent orders a certificate for the new site.</summary>
    public bool OrdersCertificate
    {
        get => field && IsHttp && Certificates.Count == 0;
        set
        {
            field = value;
            SuggestPort(value ? HttpPort : HttpsPort, value ? HttpsPort : HttpPort);
        }
    }

    public List<ServerDraft> Servers { get; } = [.. service.Servers.Select(server => new ServerDraft(server))];
    public BalanceMethod Balance { get; set; } = service.Balance ?? BalanceMethod.RoundRobin;
    public SessionPersistence Persistence { get; set; } = service.Persistence ?? SessionPersistence.None;
    public CheckDraft Check { get; private set; } =
        new(service.Check ?? new() { Type = DefaultCheck(service.Protocol) });
    public WritableServers? Writes { get; set; } = service.Writes;
    public string? CheckPassword { get; set; } = service.CheckPassword;
    public string? ConnectTimeout { get; set; } = service.Timeouts?.Connect;
    public string? ClientTimeout { get; set; } = service.Timeouts?.Client;
    public string? ServerTimeout { get; set; } = service.Timeouts?.Server;
    public string? TunnelTimeout { get; set; } = service.Timeouts?.Tunnel;
    public List<HeaderDraft> RequestHeaders { get; } =
        [.. service.RequestHeaders.Select(static header => new HeaderDraft(header))];
    public List<HeaderDraft> ResponseHeaders { get; } =
        [.. service.ResponseHeaders.Select(static header => new HeaderDraft(header))];
    public bool AcceptProxy { get; set; } = service.AcceptProxy ?? false;
    public ProxyProtocol? SendProxy { get; set; } = service.SendProxy;
    public AccessDraft Access { get; } = new(AccessRules.Of(service));
    public string? RateLimit { get; set; } = service.RateLimit?.Limit.ToString();
    public string? RatePeriod { get; set; } = service.RateLimit?.Period;
    public bool Maintenance { get; set; } = service.Maintenance ?? false;
    public string? MaintenancePage { get; set; } = service.MaintenancePage;
    public string? FrontendLines { get; set; } = string.Join('\n', service.FrontendLines);
    public string? BackendLines { get; set; } = string.Join('\n', service.BackendLines);
    public bool Redirects { get; set; } = service.RedirectTo is not null;
    public RedirectDraft Redirect { get; } = new(service.RedirectTo, service.RedirectStatus, service.RedirectExact);
    public bool StripPath { get; set; } = service.StripPath ?? false;
    public string? AddPath { get; set; } = service.AddPath;
    public ServerProtocol ServerProtocol { get; set; } = service.ServerProtocol ?? ServerProtocol.Http1;
    public List<PathRuleDraft> PathRules { get; } =
        [.. service.PathRules.Select(static rule => new PathRuleDraft(rule))];
    public List<ErrorPageDraft> ErrorPages { get; } =
        [.. service.ErrorPages.Select(static page => new ErrorPageDraft(page))];
    public bool? RestorePath { get; set; } = service.RestorePath;
    public bool? ForwardHeaders { get; set; } = service.ForwardHeaders;
    public bool Compression { get; set; } = service.Compression ?? false;
    public string? ServerAuthorities { get; set; } = service.ServerAuthorities;
    public string? ClientAuthorities { get; set; } = service.ClientAuthorities;
    public string? TrustedProxies { get; set; } = string.Join('\n', service.TrustedProxies?.Networks ?? []);
    public string? ProxyHeader { get; set; } = service.TrustedProxies?.Header;
    public bool HasProxies => IsHttp || AcceptProxy;
    public HstsScope? Hsts { get; set; } = service.Hsts;
    public RequestLogMode RequestLog { get; set; } = service.RequestLog ?? RequestLogMode.On;

    public bool IsHttp => Mode == ServiceMode.Http;
    public bool IsForwarded => Mode == ServiceMode.Forward;
    public bool HasHosts => !IsForwarded && (Mode != ServiceMode.Tcp || Certificates.Count > 0);
    public bool CanTerminateTls => Mode is ServiceMode.Http or ServiceMode.Tcp;
    public bool TerminatesTls => CanTerminateTls && Certificates.Count > 0;
    public bool CanRedirect => IsHttp && Certificates.Count > 0;
    public bool HasServers => !(IsHttp && Redirects);
    public bool ForwardsHttp => IsHttp && !Redirects;
    public bool MayBeDatabase => !IsHttp && Protocol != ForwardedProtocol.Udp;
    public bool HasCheckPassword => MayBeDatabase && Writes == WritableServers.Primary
        && Check.Type is ServerCheckType.Postgresql or ServerCheckType.Redis;

    private ServiceTimeouts Timeouts => (service.Timeouts ?? new()) with
    {
        Connect = IsForwarded ? null : Optional(ConnectTimeout), Client = Optional(ClientTimeout),
        Server = IsForwarded ? null : Optional(ServerTimeout),
        Tunnel = IsHttp ? Optional(TunnelTimeout) : null,
    };

    public bool HasTimeouts => Timeouts != new ServiceTimeouts();

    /// <summary>Takes a template's settings. Names, addresses and ports that the user typed are kept.</summary>
    public void Apply(ServiceTemplate template)
    {
        var preset = new ServiceDraft(template.Service);
        (Protocol, PreserveClientAddress) = (preset.Protocol, preset.PreserveClientAddress);
        (Mode, Balance, Persistence, Check) = (preset.Mode, preset.Balance, preset.Persistence, preset.Check);
        ServerProtocol = preset.ServerProtocol;
        (ConnectTimeout, ClientTimeout) = (preset.ConnectTimeout, preset.ClientTimeout);
        (ServerTimeout, TunnelTimeout) = (preset.ServerTimeout, preset.TunnelTimeout);
        SuggestPort(suggestedPort, IsHttp && Certificates.Count > 0 ? HttpsPort : template.Port?.ToString());
    }

    /// <summary>Selects a certificate. A site on the standard port moves between HTTP and HTTPS with it.</summary>
    public void UseCertificate(string name, bool isUsed)
    {
        Certificates.Remove(name);
        if (isUsed) Certificates.Add(name);
        if (!IsHttp || Certificates.Count != (isUsed ? 1 : 0)) return;

        SuggestPort(isUsed ? HttpPort : HttpsPort, isUsed ? HttpsPort : HttpPort);
        RedirectToHttps = isUsed && Listen.Exists(static listen => listen.Port == HttpsPort);
    }

    /// <summary>Builds the definition. Each row becomes one item, so that an error's index names its row.</summary>
    public ServiceDefinition ToDefinition(List<ProblemError> errors)
    {
        var (url, status, isExact) = HasServers ? default : Redirect.ToFields("", errors);
        return OwnFields(errors).With(Access.ToRule("", errors, IsHttp)) with
        {
            Protocol = IsForwarded && Protocol != ForwardedProtocol.Tcp ? Protocol : null,
            Mirror = IsForwarded && !Mirror ? false : null,
            PreserveClientAddress = IsForwarded && PreserveClientAddress ? true : null,
            Writes = MayBeDatabase ? Writes : null,
            CheckPassword = HasCheckPassword && !string.IsNullOrEmpty(CheckPassword) ? CheckPassword : null,
            RedirectTo = url, RedirectStatus = status, RedirectExact = isExact,
            PathRules = IsHttp ? [.. PathRules.Select((row, index) => row.ToRule($"/pathRules/{index}", errors))] : [],
            ErrorPages = IsHttp ? [.. ErrorPages.Select(static row => row.ToPage())] : [],
        };
    }

    private static ServerCheckType DefaultCheck(ForwardedProtocol? protocol) =>
        protocol == ForwardedProtocol.Udp ? ServerCheckType.Udp : ServerCheckType.Tcp;

    private ServiceDefinition OwnFields(List<ProblemError> errors) => service with
    {
        Id = Required(Id, "/id", errors),
        Mode = IsHttp ? null : Mode,
        Haproxy = Optional(Haproxy),
        Listen = [.. Listen.Select((listen, index) => listen.ToEndpoint($"/listen/{index}", errors))],
        Hosts = HasHosts ? Items(Hosts) : [],
        Paths = IsHttp ? PathItems() : [],
        Certificates = CanTerminateTls ? [.. Certificates] : [],
        RedirectToHttps = CanRedirect && RedirectToHttps ? true : null,
        PlainHttp = CanRedirect && !RedirectToHttps && PlainHttp ? true : null,
        NotFound = IsHttp && NotFound ? true : null,
        Servers = HasServers ? [.. Servers.Select((row, index) => row.ToServer($"/servers/{index}", errors))] : [],
        Balance = HasServers && Balance != BalanceMethod.RoundRobin ? Balance : null,
        Persistence = HasServers && Persistence != SessionPersistence.None ? Persistence : null,
        Check = HasServers ? Check.ToCheck(errors, DefaultCheck(Protocol)) : null,
        Timeouts = HasTimeouts ? Timeouts : null,
        RequestHeaders = Headers(RequestHeaders, "/requestHeaders", errors),
        ResponseHeaders = Headers(ResponseHeaders, "/responseHeaders", errors),
        AcceptProxy = AcceptProxy ? true : null,
        SendProxy = HasServers ? SendProxy : null,
        RateLimit = Number(RateLimit, "/rateLimit/limit", errors) is { } limit
            ? (service.RateLimit ?? new() { Limit = limit }) with { Limit = limit, Period = Optional(RatePeriod) }
            : null,
        Maintenance = Maintenance ? true : null,
        MaintenancePage = IsHttp && !string.IsNullOrWhiteSpace(MaintenancePage) ? MaintenancePage : null,
        FrontendLines = Lines(FrontendLines),
        BackendLines = Lines(BackendLines),
        StripPath = IsHttp && StripPath ? true : null,
        AddPath = ForwardsHttp ? Optional(AddPath) : null,
        ServerProtocol = ForwardsHttp && ServerProtocol != ServerProtocol.Http1 ? ServerProtocol : null,
        // Even without a certificate, which is then an error: omitting it would open the service to everyone.
        ClientAuthorities = string.IsNullOrWhiteSpace(ClientAuthorities) ? null : ClientAuthorities,
        TrustedProxies = !HasProxies || Items(TrustedProxies) is not [_, ..] networks ? null
            : (service.TrustedProxies ?? new()) with
            {
                Networks = networks, Header = IsHttp ? Optional(ProxyHeader) : null,
            },
        ServerAuthorities = string.IsNullOrWhiteSpace(ServerAuthorities) ? null : ServerAuthorities,
        RestorePath = RestorePath,
        ForwardHeaders = ForwardHeaders,
        Compression = IsHttp && Compression ? true : null,
        Hsts = CanRedirect ? Hsts : null,
        RequestLog = IsForwarded || RequestLog == RequestLogMode.On ? null : RequestLog,
    };

    // A comma inside a path is part of it.
    private ImmutableArray<string> PathItems() => Lines(Paths?.Replace(", ", "\n"));

    private ImmutableArray<ServiceHeader> Headers(List<HeaderDraft> rows, string pointer, List<ProblemError> errors) =>
        ForwardsHttp ? [.. rows.Select((row, index) => row.ToHeader($"{pointer}/{index}", errors))] : [];

    private void SuggestPort(string? previous, string? port)
    {
        foreach (var listen in Listen.Where(listen => Optional(listen.Port) is null || listen.Port == previous))
            listen.Port = port;

        suggestedPort = port;
    }
}
