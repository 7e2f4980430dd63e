using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Renders validated services for HAProxy 2.6 and later. A frontend only routes; all rules of a service are in its
/// backend, so services on a shared port do not affect each other.
/// </summary>
public static class ServiceRenderer
{
    /// <summary>Ends a line of each generated file. The services of a file without it need a migration.</summary>
    public const string FormatMark = "# only HaAppliance sets it";

    /// <summary>A line of each backend whose servers may get a client only after they have passed a check.</summary>
    public const string RoleMark = "# the check finds the primary";

    /// <summary>Below the number of old workers at which the master of HAProxy 2.6 loses the current one.</summary>
    private const int MaxReloads = 150;

    private const int DefaultBufferSize = 16384, HeaderReserve = 16384, SmallHeaders = 512, HeaderOverhead = 8;

    /// <summary>Whether a service has a stick table, which the nodes share.</summary>
    public static bool HasTable(ServiceDefinition service) =>
        service.Persistence == SessionPersistence.Source || service.RateLimit is not null
        || (UsesOneServer(service) && service.Mode != ServiceMode.Forward);

    /// <summary>Whether all connections of a service go to one server at a time, as a database needs.</summary>
    public static bool UsesOneServer(ServiceDefinition service) =>
        service is { Mode: not (null or ServiceMode.Http), Balance: BalanceMethod.First }
        // A backend has one table, and the service's own takes precedence.
        && !service.BackendLines.Any(static line =>
            line.TrimStart().StartsWith("stick-table", StringComparison.Ordinal));

    /// <summary>The most clients of a port with both passthrough and terminated TLS. Each can count twice.</summary>
    public static int RelayLimit(int maxConnections, int ports) => Math.Max(1, maxConnections / 5 * 2 / ports);

    /// <summary>Renders the services of one HAProxy. Equal input gives equal output.</summary>
    public static RenderedServices Render(ImmutableArray<ServiceDefinition> services, RenderContext context)
    {
        var output = new HaproxyWriter(context.Directory);
        if (services.Any(HasOwnLogging)) context = context with { MaySampleLog = false };
        var listeners = services.SelectMany(ServiceListener.OnTcp).ToList();
        var byAddress = listeners.Where(static listener => listener.Mode != ServiceMode.Forward)
            .ToLookup(static listener => listener.Address);
        var challenged = (context.Acme?.Addresses ?? []).Where(port => !listeners.Exists(used => used.Covers(port)));
        var frontends = byAddress.Select(static port => port.Key).Concat(challenged).Distinct()
            .OrderBy(static address => address.Host, StringComparer.Ordinal).ThenBy(static address => address.Port)
            .SelectMany(address => FrontendSection.Of(address, byAddress[address], context, output)).ToList();
        if (frontends.Count == 0 && services.IsEmpty) return output.Finish();

        WriteGlobal(output, services, context);
        if (services.Any(HasDnsName)) WriteResolvers(output);
        if (!context.Peers.IsEmpty && services.Any(HasTable)) WritePeers(output, context);
        WriteDefaults(output, context, frontends.Exists(static frontend => frontend.LogsRequests));
        if (!frontends.Exists(static frontend => frontend.IsHttp)) output.Line($"# format mark {FormatMark}");
        var relays = frontends.Count(static frontend => frontend.IsOuter);
        foreach (var frontend in frontends) frontend.Write(relays);
        if (frontends.Exists(static frontend => frontend.DefaultBackend == ProxyNames.NotFound))
        {
            output.Begin("backend", ProxyNames.NotFound);
            output.Mark(RequestRule.NoService);
            output.Line("http-request return status 404 default-errorfiles");
        }

        if (frontends.Exists(static frontend => frontend.IsInnerHttp))
        {
            output.Begin("backend", ProxyNames.Misdirected);
            output.Mark(RequestRule.Misdirected);
            output.Line("http-request return status 421 default-errorfiles");
        }

        foreach (var port in listeners.Select(static listener => listener.RedirectPort).OfType<int>().Distinct())
            WriteRedirect(output, port, listeners.FindAll(listener => listener.RedirectPort == port));
        WriteBackends(output, services, context);
        return output.Finish();
    }

    /// <summary>Renders only what checks a service's servers: no port and no peers.</summary>
    public static RenderedServices RenderChecks(ServiceDefinition service, RenderContext context)
    {
        var (output, alone) = (new HaproxyWriter(context.Directory), context with { HasLog = false, Peers = [] });
        if (HasDnsName(service)) WriteResolvers(output);
        WriteDefaults(output, alone, logsRequests: false);
        if (service.Mode == ServiceMode.Forward) ForwardedBackend.Write(service, alone, output);
        else BackendSection.WriteAlone(service.With(new()) with { PathRules = [] }, alone, output);
        return output.Finish();
    }

    private static bool HasOwnLogging(ServiceDefinition service) => service.FrontendLines.Concat(service.BackendLines)
        .Any(static line => line.Split(' ', '\t').Any(static word => word is "log" or "set-log-level"));

    // When a body fills a buffer, HAProxy has 1,024 bytes left for all added headers, and otherwise responds with 500.
    private static bool AddsLargeHeaders(ServiceDefinition service) => AuthServer.Of(service) is not null
        || Math.Max(SizeOf(service.RequestHeaders), SizeOf(service.ResponseHeaders)) > SmallHeaders;

    private static int SizeOf(ImmutableArray<ServiceHeader> headers) =>
        headers.Sum(static header => header.Value is null ? 0 : $"{header.Name}{header.Value}".Length + HeaderOverhead);

    private static bool HasDnsName(ServiceDefinition service) =>
        ServiceBackend.ServersIn(service).Select(static entry => entry.Server)
            .Concat(AuthServer.Of(service)?.AnonymousCheck.Servers ?? [])
            .Any(static server => HostPort.Parse(server.Address).IsName);

    private static void WriteBackends(
        HaproxyWriter output, ImmutableArray<ServiceDefinition> services, RenderContext context)
    {
        foreach (var (realm, users) in PasswordHashes.UserLists(services))
        {
            output.Begin("userlist", ProxyNames.Users(realm));
            foreach (var user in users) output.Line($"user {Quote(user.Name)} password {Quote(user.PasswordHash!)}");
        }

        var (guarded, identities) = (new GuardedPaths(services), new IdentityHeaders(services));
        var (headers, served, gates) = (new ClientHeaders(services), new ServedPorts(services), new Gates());
        foreach (var service in services)
        {
            if (service.Mode == ServiceMode.Forward)
            {
                gates.Add(ServiceBackend.Of(service).First());
                ForwardedBackend.WriteProbed(service, output);
                ForwardedBackend.Write(service, context, output);
                continue;
            }

            var authentication = AuthServer.Of(service);
            foreach (var backend in ServiceBackend.Of(service))
            {
                new BackendSection(backend, context, output, gates.Add(backend))
                    .Write(guarded, identities, headers, served);
            }

            if (authentication?.SignIn is { } pages)
                new BackendSection(pages, context, output).Write(guarded, identities, headers, served: null);
            authentication?.WriteRelay(context, output);
        }

        gates.Write(output);
    }

    private static void WriteGlobal(
        HaproxyWriter output, ImmutableArray<ServiceDefinition> services, RenderContext context)
    {
        var forbidsResumption = ClientVerification.ForbidsResumption(services);
        var access = services.SelectMany(AccessRules.In).Select(static entry => entry.Access)
            .Where(AccessRules.HasCredentials).ToList();
        var addsMuch = services.Any(AddsLargeHeaders);
        var checksSoon = !context.LimitsCheckSpread && !services.IsEmpty;
        if (context.LimitsOldWorkers && !forbidsResumption && access.Count == 0 && !addsMuch && !checksSoon) return;
        output.Begin("global");
        // Each reload spreads the first checks over a whole interval, so frequent ones would never check some servers.
        if (checksSoon) output.Line("max-spread-checks 1s");
        if (!context.LimitsOldWorkers) output.Line($"mworker-max-reloads {MaxReloads}");
        if (forbidsResumption) output.Line("tune.ssl.cachesize 0");
        if (addsMuch)
        {
            output.Line($"tune.bufsize {(context.BufferSize ?? DefaultBufferSize) + HeaderReserve}");
            output.Line($"tune.maxrewrite {HeaderReserve}");
        }

        if (access.Count > 0 && !context.ConfiguresLua)
        {
            // Without it, HAProxy warns of each script. No script reads a boolean sample, so either value would do.
            output.Line(".if version_atleast(3.1) && feature(LUA)");
            output.Line("tune.lua.bool-sample-conversion pre-3.1-bug");
            output.Line(".endif");
        }

        if (access.Exists(static rule => rule.ForwardAuth is not null)) output.LoadScript("forward-auth");
        if (access.TrueForAll(static rule => rule.BasicAuth is null)) return;
        output.Line(".if feature(LUA)");
        output.LoadScript("password-turns");
        output.Line(".endif");
    }

    private static void WriteResolvers(HaproxyWriter output)
    {
        output.Begin("resolvers", ProxyNames.Resolvers);
        output.Line("parse-resolv-conf");
        output.Line("accepted_payload_size 4096");
        output.Line("timeout resolve 5s");
        // A failing name server says nothing about the backend servers.
        output.Line("hold timeout 1d");
        output.Line("hold refused 1d");
        output.Line("hold other 1d");
    }

    private static void WritePeers(HaproxyWriter output, RenderContext context)
    {
        var secret = Quote(context.PeerSecretPath);
        var tls = $"ssl crt {secret} ca-file {secret} verify required";
        output.Begin("peers", ProxyNames.Peers);
        // With transparent, HAProxy starts even if the node's address has changed.
        output.Line($"default-bind transparent {tls}");
        output.Line($"default-server {tls}");
        foreach (var peer in context.Peers) output.Line($"peer {Quote(peer.Name)} {HostPort.Parse(peer.Address)}");
    }

    private static void WriteDefaults(HaproxyWriter output, RenderContext context, bool logsRequests)
    {
        output.Begin("defaults", ProxyNames.Defaults);
        output.Line("mode http");
        if (context.HasLog) output.Line("log global");
        if (context.HasLog || logsRequests) output.Line("option dontlognull");
        // A server that has just died counts as up until its checks fail.
        output.Line("option redispatch 1");
        output.Line("timeout connect 5s");
        output.Line($"timeout server {Duration(BackendSection.HttpTimeout)}");
    }

    private static void WriteRedirect(HaproxyWriter output, int port, List<ServiceListener> listeners)
    {
        output.Begin("backend", ProxyNames.Redirect(port));
        // The request log cannot tell these services apart, and drops the backend's requests unless they are marked.
        if (listeners.TrueForAll(static listener => listener.Service.RequestLog != RequestLogMode.Off))
            output.Mark(RequestRule.HttpsRedirect);
        output.Line(ForwardingLines.RedirectToHttps(port));
    }
}
