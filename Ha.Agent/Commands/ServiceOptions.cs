using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary>The options that set the everyday fields of a service.</summary>
internal sealed class ServiceOptions : FieldOptions<ServiceDefinition>
{
    public const string ServerSyntax =
        "HOST:PORT, then optionally ,name=NAME ,weight=N ,backup ,tls=verified|unverified ,tls-name=NAME";

    public ServiceOptions()
    {
        AddRouting();
        AddForwarding();
        AddRewriting();
        AddBackend();
        AddClients();
        AddAccess();
        AddResponses();
    }

    public static ServiceServer ParseServer(string text)
    {
        var parts = text.Split(',');
        return parts.Skip(1).Aggregate(new ServiceServer { Address = parts[0] }, (server, part) =>
            part.Split('=', 2) switch
            {
                ["name", var name] => server with { Name = name },
                ["weight", var number] when Unsigned.Parse<int>(number) is { } weight =>
                    server with { Weight = weight },
                ["backup"] => server with { Backup = true },
                ["tls", "verified"] => server with { Tls = ServerTls.Verified },
                ["tls", "unverified"] => server with { Tls = ServerTls.Unverified },
                ["tls-name", var name] => server with { TlsName = name },
                _ => throw new CommandException(
                    $"'{part}' is not valid in the server '{text}': use {ServerSyntax}", ExitCode.Usage),
            });
    }

    private void AddRouting()
    {
        AddList("listen", "IP:PORT",
            "Accept clients here, or with tcp and forward on IP:FIRST-LAST; a new address becomes a virtual IP. "
            + "Default for a new site: the only virtual IP, with port 443 for TLS or else 80",
            static (service, values) => service with { Listen = values });
        AddList("server", "SERVER", $"Use this backend server: {ServerSyntax}",
            static (service, values) => service with { Servers = [.. values.Select(ParseServer)] });
        AddChoice<ServiceMode>("mode", "Set the protocol; forward keeps connections in a failover. Default: http",
            static (service, value) => service with { Mode = value });
        AddList("host", "NAME", "Serve only this host name",
            static (service, values) => service with { Hosts = values });
        AddList("path", "PREFIX", "Serve only this path", static (service, values) => service with { Paths = values });
        AddList("certificate", "NAME", "Terminate TLS with this managed certificate",
            static (service, values) => service with { Certificates = values });
        AddSwitch("redirect-to-https", "Redirect port 80 to the service. Default: on with --acme or without --listen",
            static (service, value) =>
                service with { RedirectToHttps = value, PlainHttp = value == true ? null : service.PlainHttp });
        AddSwitch("plain-http", "Also serve port 80, without TLS", static (service, value) =>
            service with { PlainHttp = value, RedirectToHttps = value == true ? null : service.RedirectToHttps });
    }

    private void AddForwarding()
    {
        AddChoice<ForwardedProtocol>("protocol", "With forward: use these transport protocols. Default: tcp",
            static (service, value) => service with { Protocol = value == ForwardedProtocol.Tcp ? null : value });
        AddDefaultSwitch("mirror", "With forward: copy each connection to the standby",
            static (service, value) => service with { Mirror = value == false ? false : null });
        AddFlag("preserve-client-address", "With forward: show servers the client's address; they need a route",
            static (service, value) => service with { PreserveClientAddress = value });
    }

    private void AddRewriting()
    {
        AddValue("redirect-to", "URL", "Redirect to this URL, with the path and query, instead of using servers",
            static (service, url) => service with
            {
                RedirectTo = url, RedirectStatus = url is null ? null : service.RedirectStatus,
                RedirectExact = url is null ? null : service.RedirectExact,
            });
        AddRedirectStatus(static (service, value) => service with { RedirectStatus = value });
        AddFlag("redirect-exact", "Append nothing to that URL",
            static (service, value) => service with { RedirectExact = value });
        AddFlag("strip-path", "Remove the matching --path prefix from each request",
            static (service, value) => service with { StripPath = value });
        AddDefaultSwitch("restore-path", "Add the slash after a stripped prefix, and correct Location and Destination",
            static (service, value) => service with { RestorePath = value });
        AddValue("add-path", "PREFIX", "Add this prefix to each request's path",
            static (service, value) => service with { AddPath = value });
    }

    private void AddClients()
    {
        AddValue("client-ca", "FILE", "Require a client certificate from an authority in this PEM file",
            static (service, file) => service with { ClientAuthorities = Read(file) });
        AddList("trusted-proxy", "NETWORK", "Take the client's address from the headers of these proxies",
            static (service, values) => service with
            {
                TrustedProxies = values.IsEmpty ? null : (service.TrustedProxies ?? new()) with { Networks = values },
            });
        AddValue("trusted-proxy-header", "NAME", "Read that address from this header. Default: X-Forwarded-For",
            static (service, value) =>
                service.TrustedProxies is { } known ? service with { TrustedProxies = known with { Header = value } }
                : value is null ? service : throw UsageError("--trusted-proxy-header needs --trusted-proxy"));
        AddChoice<HstsScope>("hsts", "Tell browsers to use only HTTPS, for one year",
            static (service, value) => service with { Hsts = value });
        AddChoice<RequestLogMode>("request-log", "Record requests; full keeps their query strings. Default: on",
            static (service, value) => service with { RequestLog = value == RequestLogMode.On ? null : value });
    }

    private void AddBackend()
    {
        AddChoice<ServerProtocol>("server-protocol", "Speak this to the servers; gRPC needs http2. Default: http1",
            static (service, value) => service with { ServerProtocol = value == ServerProtocol.Http1 ? null : value });
        AddValue("server-ca", "FILE", "Verify the servers with the authorities in this PEM file. Default: the system's",
            static (service, file) => service with { ServerAuthorities = Read(file) });
        AddDefaultSwitch("forward-headers", "Send X-Real-IP, X-Forwarded-Host and X-Forwarded-Prefix",
            static (service, value) => service with { ForwardHeaders = value });
        AddChoice<BalanceMethod>("balance", "Choose servers by this method. Default: roundRobin",
            static (service, value) => service with { Balance = value });
        AddChoice<SessionPersistence>("persistence", "Keep each client on its server. Default: none",
            static (service, value) => service with { Persistence = value });
        AddChoice<ServerCheckType>("check", "Check the servers with this protocol. Default: tcp",
            static (service, value) => service with { Check = value is { } type ? OfType(service.Check, type) : null });
        AddCheckDetail("check-path", "PATH", "Request this path in the HTTP check",
            static (check, value) => check with { Path = value });
        AddCheckDetail("check-host", "NAME", "Send this Host header in the HTTP check, or query it in the DNS check",
            static (check, value) => check with { Host = value });
        AddCheckDetail("check-port", "PORT", "Check this port instead of the server's, such as a cluster manager's",
            static (check, value) => check with { Port = value is null ? null : ParsePort(value) },
            ServerCheckType.Tcp);
        AddCheckDetail("check-status", "CODES", "Accept these statuses in the HTTP check, such as 200,300-399",
            static (check, value) => check with { Status = value });
        AddCheckDetail("check-user", "NAME", "Use this user in the MySQL, PostgreSQL or Redis check",
            static (check, value) => check with { User = value });
        AddValue("check-password-file", "FILE", "Find the PostgreSQL or Redis primary with the password in this file",
            static (service, file) => service with
            {
                CheckPassword = file is null ? null : CommandInput.ReadLine(file),
            });
        AddChoice<WritableServers>("writes", "State which database servers accept writes; the check finds a primary",
            static (service, value) => service with { Writes = value });
        AddChoice<ProxyProtocol>("send-proxy", "Send the PROXY protocol to the servers",
            static (service, value) => service with { SendProxy = value });
    }

    private void AddAccess()
    {
        AddPart(new AccessOptions(), AccessRules.Of, AccessRules.With);
        AddValue("rate-limit", "N/PERIOD", "Limit each client's requests or connections, such as 100/10s",
            static (service, value) => service with { RateLimit = value is null ? null : ParseRateLimit(value) });
        AddSwitch("maintenance", "Respond with the maintenance page",
            static (service, value) => service with { Maintenance = value });
        AddSwitch("not-found", "Respond to every request with the status 404",
            static (service, value) => service with { NotFound = value });
        AddValue("maintenance-page", "FILE", "Use this HTML file as the maintenance page", static (service, file) =>
            service with { MaintenancePage = Read(file) });
        AddValue("resource", "ID", "Select a builtin:haproxy resource; required if there are several",
            static (service, value) => service with { Haproxy = value });
    }

    private void AddResponses()
    {
        AddSwitch("compression", "Compress text responses", static (service, on) => service with { Compression = on });
        AddList("error-page", "STATUS=FILE", "Show this HTML file for an error, such as 404=missing.html",
            static (service, values) => service with { ErrorPages = [.. values.Select(ParsePage)] });
    }

    private void AddDefaultSwitch(
        string name, string description, Func<ServiceDefinition, bool?, ServiceDefinition> set) =>
        AddValue(name, "on|off", $"{description}. Default: on",
            (service, word) => set(service, word is null ? null : word == "on")).AcceptOnlyFromAmong("on", "off");

    private void AddCheckDetail(string name, string value, string description,
        Func<ServerCheck, string?, ServerCheck> set, ServerCheckType? implied = null) =>
        AddValue(name, value, description, (service, text) =>
            service.Check is { } check ? service with { Check = set(check, text) }
            : text is null ? service
            : implied is { } type ? service with { Check = set(new() { Type = type }, text) }
            : throw new CommandException($"--{name} needs a protocol; add --check TYPE", ExitCode.Usage));

    // The details of one protocol are invalid for another.
    private static ServerCheck OfType(ServerCheck? check, ServerCheckType type) =>
        check is null || type == ServerCheckType.None ? new() { Type = type }
        : check.Type == type ? check
        : check with { Type = type, Path = null, Host = null, Status = null, User = null };

    private static ErrorPage ParsePage(string text) =>
        text.Split('=', 2) is [var number, var file] && Unsigned.Parse<int>(number) is { } status
            ? new() { Status = status, Html = CommandInput.ReadText(file) }
            : throw UsageError($"'{text}' is not an error page: use the form 404=missing.html");

    private static int ParsePort(string text) => Unsigned.Parse<ushort>(text)
        ?? throw new CommandException($"'{text}' is not a port: use a number from 1 to 65535", ExitCode.Usage);

    private static ServiceRateLimit ParseRateLimit(string text) =>
        text.Split('/', 2) is var parts && Unsigned.Parse<int>(parts[0]) is { } limit
            ? new() { Limit = limit, Period = parts.ElementAtOrDefault(1) }
            : throw new CommandException($"'{text}' is not a rate limit: use the form 100/10s", ExitCode.Usage);
}
