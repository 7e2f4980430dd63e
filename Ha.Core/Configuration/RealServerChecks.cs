using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration;

/// <summary>Points the health checks of a virtual server at each of its real servers.</summary>
public static class RealServerChecks
{
    public static ImmutableArray<CheckDefinition> Of(VirtualServer service, RealServer server) =>
    [
        .. (server.Checks.IsEmpty && server.Backup != true ? service.Checks : server.Checks)
            .Select(check => CheckCompiler.Compile(Complete(service, server, check))),
    ];

    internal static ConfiguredCheck Complete(VirtualServer service, RealServer server, RealServerCheck check)
    {
        var values = check.Parameters.ToBuilder();
        var port = server.Port ?? service.Port ?? 0;
        if (check.Type is CheckKind.Tcp or CheckKind.Http or CheckKind.Ping or CheckKind.Udp)
            values.TryAdd(CheckParameters.Address, server.Address);
        if (check.Type == CheckKind.Dns) values.TryAdd(CheckParameters.Server, server.Address);
        if (check.Type is CheckKind.Tcp or CheckKind.Dns or CheckKind.Udp && port > 0)
            values.TryAdd(CheckParameters.Port, $"{port}");
        if (check.Type == CheckKind.Http && values.GetValueOrDefault(CheckParameters.Url, "/") is ['/', ..] path)
            values[CheckParameters.Url] = $"http://{new HostPort(server.Address, port)}{path}";
        return new()
        {
            Id = $"{service.Id}/{new HostPort(server.Address, port)}", Type = check.Type,
            Parameters = values.ToImmutable(), Interval = check.Interval, Timeout = check.Timeout, Rise = check.Rise,
            Fall = check.Fall, HoldDown = TimeSpan.Zero,
        };
    }
}
