namespace Ha.Core.Configuration;

/// <summary>Compares the timing of a check of type <c>service</c> with that of the servers' checks.</summary>
public static class ServiceCheckTiming
{
    private static readonly TimeSpan ReportDelay = TimeSpan.FromSeconds(4);

    /// <summary>A warning if the nodes can disagree about a server for so long that the virtual IP moves.</summary>
    public static IEnumerable<string> Warnings(ServiceDefinition service, ConfigurationDocument document) =>
        from check in document.Checks
        where check.Type == CheckKind.Service && service.Check?.Interval is not null
        let fall = SafeFall(check, [service])
        where fall > CheckCompiler.Fall(check)
        select $"The nodes notice a failed server of {service.Id} up to {service.Check!.Interval} apart, which can "
            + $"move the virtual IP. Shorten that interval, or set `fall` of the check {check.Id} to {fall}.";

    /// <summary>The least fall count with which a service check outlasts the checks of these servers.</summary>
    internal static int SafeFall(ConfiguredCheck check, IEnumerable<ServiceDefinition> services)
    {
        var slowest = services.Where(static service => service.Check?.Type != ServerCheckType.None)
            .Select(static service => DurationText.TryParse(service.Check?.Interval ?? "2s")).Max() ?? TimeSpan.Zero;
        return (int)Math.Ceiling((slowest + ReportDelay) / CheckCompiler.Interval(check));
    }
}
