using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary>The options that set the everyday fields of a service. The agent validates the values.</summary>
internal sealed class ServiceOptions
{
    public const string ServerSyntax =
        "HOST:PORT, then optionally ,name=NAME ,weight=N ,backup ,tls=verified|unverified ,tls-name=NAME";

    private readonly List<Setting> settings = [];

    public ServiceOptions()
    {
        AddRouting();
        AddRewriting();
        AddBackend();
        AddClients();
        AddAccess();
        Unset.AcceptOnlyFromAmong([.. settings.Select(static setting => setting.Name)]);
    }

    public IEnumerable<Option> All => settings.Select(static setting => setting.Option);

    public Option<string[]> Unset { get; } = new("--unset")
    {
        Description = "Return an option, such as rate-limit, to its default; repeatable", HelpName = "OPTION",
    };

    public bool AreAbsent(ParseResult line) => All.Append(Unset).All(option => Values(line, option).IsEmpty);

    /// <summary>The service with the fields that a command line sets or clears.</summary>
    public ServiceDefinition Apply(ParseResult line, ServiceDefinition service)
    {
        foreach (var setting in settings)
        {
            if (Values(line, Unset).Contains(setting.Name)) service = setting.Set(service, []);
            if (Values(line, setting.Option) is [_, ..] values) service = setting.Set(service, values);
        }

        return service;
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

    /// <summary>Reads the lines of a password file. An error never quotes a line.</summary>
    public static ImmutableArray<ServiceUser> ParseUsers(string text) =>
    [
        .. text.Split('\n').Select(static line => line.TrimEnd('\r')).Index()
            .Where(static line => line.Item.Trim() is not ("" or ['#', ..]))
            .Select(static line => line.Item.Split(':', 2) switch
            {
                // The agent rejects the kinds that HAProxy cannot verify, such as $apr1$.
                [var name, ['{', 'S', 'H', 'A', '}', ..] hash] => new ServiceUser { Name = name, PasswordHash = hash },
                [var name, ['$', ..] hash] when hash.AsSpan().Count('$') >= 3 =>
                    new ServiceUser { Name = name, PasswordHash = hash.Trim() },
                [var name, var password] => new ServiceUser { Name = name, Password = password },
                _ => throw UsageError($"line {line.Index + 1} of the password file is not NAME:PASSWORD"),
            }),
    ];

    private void AddRouting()
    {
        AddList("listen", "IP:PORT",
            "Accept clients here, or with tcp on IP:FIRST-LAST; a new address becomes a virtual IP",
            static (service, values) => service with { Listen = values });
        AddList("server", "SERVER", $"Use this backend server: {ServerSyntax}",
            static (service, values) => service with { Servers = [.. values.Select(ParseServer)] });
        AddChoice<ServiceMode>("mode", "Set the protocol. Default: http",
            static (service, value) => service with { Mode = value });
        AddList("host", "NAME", "Serve only this host name",
            static (service, values) => service with { Hosts = values });
        AddList("path", "PREFIX", "Serve only this path", static (service, values) => service with { Paths = values });
        AddList("certificate", "NAME", "Terminate TLS with this managed certificate",
            static (service, values) => service with { Certificates = values });
        AddSwitch("redirect-to-https", "Redirect port 80 to the service",
            static (service, value) => service with { RedirectToHttps = value });
    }

    private void AddRewriting()
    {
        AddValue("redirect-to", "URL", "Redirect to this URL, with the path and query, instead of using servers",
            static (service, url) => service with
            {
                RedirectTo = url, RedirectStatus = url is null ? null : service.RedirectStatus,
            });
        AddValue("redirect-status", "STATUS", "Redirect with this status. Default: 308. Values: 301, 302, 307, 308",
                static (service, value) => service with { RedirectStatus = value is null ? null : int.Parse(value) })
            .AcceptOnlyFromAmong("301", "302", "307", "308");
        settings.Add(new("strip-path", Flag("--strip-path", "Remove the matching --path prefix from each request"),
            static (service, values) =>
                service with { StripPath = values is [var word] && bool.Parse(word) ? true : null }));
        AddValue("add-path", "PREFIX", "Add this prefix to each request's path",
            static (service, value) => service with { AddPath = value });
    }

    private void AddClients()
    {
        AddValue("basic-auth", "FILE", "Require a password; each line is NAME:PASSWORD, or NAME:HASH from htpasswd -B",
            static (service, file) => service with
            {
                BasicAuth = file is null ? null : new() { Users = ParseUsers(CommandInput.ReadText(file)) },
            });
        AddValue("client-ca", "FILE", "Require a client certificate from an authority in this PEM file",
            static (service, file) =>
                service with { ClientAuthorities = file is null ? null : CommandInput.ReadText(file) });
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
        AddChoice<BalanceMethod>("balance", "Choose servers by this method. Default: roundRobin",
            static (service, value) => service with { Balance = value });
        AddChoice<SessionPersistence>("persistence", "Keep each client on its server. Default: none",
            static (service, value) => service with { Persistence = value });
        AddChoice<ServerCheckType>("check", "Check the servers with this protocol. Default: tcp",
            static (service, value) => service with { Check = value is { } type ? OfType(service.Check, type) : null });
        AddCheckDetail("check-path", "PATH", "Request this path in the HTTP check",
            static (check, value) => check with { Path = value });
        AddCheckDetail("check-port", "PORT", "Check this port instead of the server's, such as a cluster manager's",
            static (check, value) => check with { Port = value is null ? null : ParsePort(value) });
        AddCheckDetail("check-status", "CODES", "Accept these statuses in the HTTP check, such as 200,300-399",
            static (check, value) => check with { Status = value });
        AddCheckDetail("check-user", "NAME", "Use this user in the MySQL or PostgreSQL check",
            static (check, value) => check with { User = value });
        AddChoice<ProxyProtocol>("send-proxy", "Send the PROXY protocol to the servers",
            static (service, value) => service with { SendProxy = value });
    }

    private void AddAccess()
    {
        AddList("allow", "NETWORK", "Accept only these clients",
            static (service, values) => service with { Allow = values });
        AddList("deny", "NETWORK", "Reject these clients", static (service, values) => service with { Deny = values });
        AddValue("rate-limit", "N/PERIOD", "Limit each client's requests or connections, such as 100/10s",
            static (service, value) => service with { RateLimit = value is null ? null : ParseRateLimit(value) });
        AddSwitch("maintenance", "Respond with the maintenance page",
            static (service, value) => service with { Maintenance = value });
        AddValue("maintenance-page", "FILE", "Use this HTML file as the maintenance page", static (service, file) =>
            service with { MaintenancePage = file is null ? null : CommandInput.ReadText(file) });
        AddValue("resource", "ID", "Select a builtin:haproxy resource; required if there are several",
            static (service, value) => service with { Haproxy = value });
    }

    private void AddList(string name, string value, string description,
        Func<ServiceDefinition, ImmutableArray<string>, ServiceDefinition> set) => settings.Add(new(
        name, Valued<string[]>($"--{name}", value, $"{description}; repeatable"), set));

    private Option<string> AddValue(
        string name, string value, string description, Func<ServiceDefinition, string?, ServiceDefinition> set)
    {
        var option = Valued<string>($"--{name}", value, description);
        settings.Add(new(name, option, (service, values) => set(service, values.FirstOrDefault())));
        return option;
    }

    private void AddSwitch(string name, string description, Func<ServiceDefinition, bool?, ServiceDefinition> set) =>
        AddValue(name, "on|off", description, (service, word) => set(service, word == "on" ? true : null))
            .AcceptOnlyFromAmong("on", "off");

    private void AddChoice<T>(string name, string description, Func<ServiceDefinition, T?, ServiceDefinition> set)
        where T : struct, Enum
    {
        string[] words = [.. Enum.GetValues<T>().Select(ValueText.Of)];
        AddValue(name, "TYPE", $"{description}. Values: {string.Join(", ", words)}",
                (service, word) => set(service, word is null ? null : Enum.Parse<T>(word, ignoreCase: true)))
            .AcceptOnlyFromAmong(words);
    }

    private void AddCheckDetail(
        string name, string value, string description, Func<ServerCheck, string?, ServerCheck> set) =>
        AddValue(name, value, description, (service, text) =>
            service.Check is { } check ? service with { Check = set(check, text) }
            : text is null ? service
            : throw new CommandException($"--{name} needs a protocol; add --check TYPE", ExitCode.Usage));

    // The details of one protocol are invalid for another.
    private static ServerCheck OfType(ServerCheck? check, ServerCheckType type) =>
        check is null || type == ServerCheckType.None ? new() { Type = type }
        : check.Type == type ? check
        : check with { Type = type, Path = null, Host = null, Status = null, User = null };

    private static int ParsePort(string text) => Unsigned.Parse<ushort>(text)
        ?? throw new CommandException($"'{text}' is not a port: use a number from 1 to 65535", ExitCode.Usage);

    private static ServiceRateLimit ParseRateLimit(string text) =>
        text.Split('/', 2) is var parts && Unsigned.Parse<int>(parts[0]) is { } limit
            ? new() { Limit = limit, Period = parts.ElementAtOrDefault(1) }
            : throw new CommandException($"'{text}' is not a rate limit: use the form 100/10s", ExitCode.Usage);

    private static ImmutableArray<string> Values(ParseResult line, Option option) =>
        option is Option<bool> flag ? line.GetResult(flag) is { Implicit: false } ? [$"{line.GetValue(flag)}"] : []
        : [.. line.GetResult(option)?.Tokens.Select(static token => token.Value) ?? []];

    // Without values, Set clears the field.
    private sealed record Setting(
        string Name, Option Option, Func<ServiceDefinition, ImmutableArray<string>, ServiceDefinition> Set);
}
