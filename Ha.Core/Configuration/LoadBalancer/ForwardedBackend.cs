namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The backend of a forwarded service. It gets no client, but checks the servers and holds their overrides, so that
/// both work as for any other service.
/// </summary>
internal static class ForwardedBackend
{
    /// <summary>The frontends that reserve the TCP ports, and make them targets of the cluster's probes.</summary>
    public static void WriteProbed(ServiceDefinition service, HaproxyWriter output)
    {
        foreach (var listener in ServiceListener.OnTcp(service))
        {
            output.Begin("frontend", ProxyNames.FrontendOf(listener));
            output.Line("# Only the cluster's probes arrive here.");
            output.Line("mode tcp");
            output.Line($"bind {listener.Address} transparent");
            output.Line("no log");
            output.Line("timeout client 1s");
            output.Line("tcp-request connection reject");
            output.Line($"default_backend {ProxyNames.Backend(service)}");
        }
    }

    public static void Write(ServiceDefinition service, RenderContext context, HaproxyWriter output) =>
        BackendSection.WriteAlone(new()
        {
            Id = service.Id, Mode = ServiceMode.Tcp, Listen = [$"{ServiceListener.Of(service).First().Address}"],
            Servers = service.Servers, Balance = service.Balance, Maintenance = service.Maintenance,
            Writes = service.Writes, CheckPassword = service.CheckPassword,
            Check = ForwardedService.AgentCheckOf(service) is null ? service.Check
                : new() { Type = ServerCheckType.None },
            BackendLines = [.. Describe(service).Select(static line => $"# {line}")],
        }, context with { Peers = [] }, output);

    // The comments make each change visible in this file's diff.
    private static IEnumerable<string> Describe(ServiceDefinition service)
    {
        yield return "The kernel forwards this service. This backend only tracks its servers.";
        foreach (var listen in service.Listen)
            yield return $"listen {listen} {string.Join(' ', ForwardedService.ProtocolsOf(service))}";
        if (service.Mirror != false) yield return "mirror";
        if (service.PreserveClientAddress == true) yield return "preserve the client's address";
        if (service.Timeouts?.Client is { } idle) yield return $"timeout {idle}";
        if (ForwardedService.AgentCheckOf(service) is { } check)
            yield return $"check {JsonSerializer.Serialize(check, HaJson.Default.ServerCheck)}";
        foreach (var network in service.Allow) yield return $"allow {network}";
        foreach (var network in service.Deny) yield return $"deny {network}";
    }
}
