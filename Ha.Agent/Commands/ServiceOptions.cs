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
        AddBackend();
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

    private void AddRouting()
    {
        AddList("listen", "IP:PORT", "Accept clients here; a new address becomes a virtual IP",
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

    private void AddBackend()
    {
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
        [.. line.GetResult(option)?.Tokens.Select(static token => token.Value) ?? []];

    // Without values, Set clears the field.
    private sealed record Setting(
        string Name, Option Option, Func<ServiceDefinition, ImmutableArray<string>, ServiceDefinition> Set);
}
