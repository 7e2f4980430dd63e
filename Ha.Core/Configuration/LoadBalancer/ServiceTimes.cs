namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>How long HAProxy takes by a service's settings, for those who wait for it.</summary>
public static class ServiceTimes
{
    /// <summary>Until a server that works is up, or one that does not has failed a check.</summary>
    public static TimeSpan ToPassChecks(ServiceDefinition service) => ServiceBackend.Of(service).Max(static backend =>
    {
        var check = backend.Settings.Check;
        var interval = Read(check?.Interval ?? CheckLines.DefaultInterval);
        // Without a timeout of its own, a check has until the next one.
        var hasTimeout = check is { Type: ServerCheckType.Http, Interval: null };
        return (interval * (check?.Rise ?? CheckLines.DefaultRise))
            + (hasTimeout ? Read(CheckLines.DefaultHttpTimeout) : interval);
    });

    /// <summary>Until every kind of idle connection to a server is closed.</summary>
    public static TimeSpan ToCloseIdle(ServiceDefinition service)
    {
        var timeouts = service.Timeouts;
        if (service.Mode == ServiceMode.Forward && timeouts?.Client is null)
            return ForwardedService.DefaultTimeout(service.Protocol == ForwardedProtocol.Udp);
        string?[] all =
        [
            BackendSection.ClientTimeout(service), timeouts?.Server,
            service.Mode is null or ServiceMode.Http ? timeouts?.Tunnel ?? BackendSection.StreamTimeout : null,
        ];
        return all.OfType<string>().Max(Read);
    }

    private static TimeSpan Read(string duration) => DurationText.TryParse(duration) ?? TimeSpan.Zero;
}
