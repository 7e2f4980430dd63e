using Ha.Agent.Linux.Hosting;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Shows the effect of a planned change, and tries it with this node's HAProxy.</summary>
internal sealed class ServicePreviews(ServiceHost host, ServiceGenerator files)
{
    /// <summary>Each can take seconds.</summary>
    private const int MaxCheckedBackends = 2;

    private static bool CanBeChecked(ServiceDefinition service) =>
        service is { Maintenance: not true, Servers.IsEmpty: false } && service.Check?.Type != ServerCheckType.None
        && ForwardedService.AgentCheckOf(service) is null;

    private static string NoServerPasses(string node) => $"No server passes the health check from {node}, so clients "
        + "will get errors. Check the servers, and the check's path, statuses and interval.";

    /// <summary>The preview; null while the files of the service's HAProxy are unknown. Blocks.</summary>
    /// <param name="service">The service after the change, or the one that it removes.</param>
    /// <param name="request">Decides which values are masked.</param>
    public ServicePreview? Create(
        ServiceDefinition service, ConfigurationDocument before, ConfigurationDocument after, ServiceRequest request)
    {
        var isRestricted = request.Restricted;
        var (old, next) = (new ServiceTopology(files.Migrated(before)), new ServiceTopology(files.Migrated(after)));
        var resource = next.HaproxyOf(service)!;
        if (host.Haproxy(resource) is not { } haproxy || host.Committed(resource) is not { } content) return null;
        var (oldContext, context) = (files.ContextOf(old, haproxy, content), files.ContextOf(next, haproxy, content));
        var rendered = ServiceRenderer.Render(next.ServicesOf(resource), context);
        Dictionary<string, List<string>> hidden = [];
        var previous = ServiceRenderer.Render(Visible(old), oldContext);
        var shown = ServiceRenderer.Render(Visible(next), context);
        var errors = Validate(content, files.FilesOf(rendered, context, haproxy.Layout, content));
        if (errors.IsEmpty) errors = host.Check(before, after);
        var warnings = ServiceAddresses.InUse(before).Except(ServiceAddresses.InUse(after))
            .Select(static address => $"The virtual IP {address} stays, although it is no longer used by a service.")
            .Concat(ServiceListener.Of(service).Select(static listener => listener.Address.Host)
                .Except(next.AddressesOf(resource))
                .Select(address => $"No group or colocation keeps {address} on a node where {resource} runs."));
        ImmutableArray<HaproxyServer> servers = [];
        if (next.ServicesOf(resource).FirstOrDefault(other => other.Id == service.Id) is { } kept)
        {
            service = kept;
            warnings = warnings.Concat(files.WarningsOf(next, resource)?.Of(service) ?? []).Concat(SelinuxWarning());
            if (errors.All(static error => error.IsRegression == true) && CanBeChecked(service))
            {
                var results = ServiceBackend.Of(service).Take(MaxCheckedBackends)
                    .Select(backend => host.CheckServers(haproxy, backend.Settings, context)).ToList();
                servers = [.. results.SelectMany(static result => result)];
                warnings = results.SelectMany(CheckWarning).Concat(warnings);
            }
        }

        if (oldContext.Peers.IsEmpty && !context.Peers.IsEmpty)
            warnings = warnings.Append($"Shared tables need TCP port {next.PeerPortOf(resource)} between the nodes.");
        if (haproxy.Settings is { HasServices: false, Command: { } command }
            && !command.ConfigPaths.Contains(haproxy.Layout.Directory))
            warnings = warnings.Append("HAProxy restarts once on each node, so that it loads the generated files.");
        return new()
        {
            Path = haproxy.Layout.ServicesFile,
            Generated = shown.TextOf(service),
            Lines = shown.ChangesSince(previous),
            NewVirtualIps = [.. next.VirtualIps.Keys.Except(old.VirtualIps.Keys)],
            Warnings = [.. warnings],
            // The detail can quote a raw line or a server's response.
            Servers = !isRestricted ? servers : [.. servers.Select(static server =>
                server with { Check = server.Check is { } check ? check with { Detail = "" } : null })],
            Errors = [.. errors.Select(error => isRestricted && error.IsRegression != true
                ? error with { Message = SecretParameters.Hidden } : error)],
        };

        ImmutableArray<ServiceDefinition> Visible(ServiceTopology topology) =>
        [
            .. topology.ServicesOf(resource).Select(one => isRestricted ? ServiceMasks.Hide(one)
                : request.WithSecrets ? one
                : HiddenSecrets.HideAll(one, HaJson.Default.ServiceDefinition, value => Numbered(one.Id, value))),
        ];

        // Each value of a service has its own number, so that the diff shows a changed one.
        string Numbered(string id, string value)
        {
            if (!hidden.TryGetValue(id, out var values)) hidden[id] = values = [];
            if (!values.Contains(value)) values.Add(value);
            return $"{SafeValues.Mask}{values.IndexOf(value) + 1}";
        }
    }

    private IEnumerable<string> CheckWarning(ImmutableArray<HaproxyServer> servers)
    {
        if (servers.IsEmpty)
            yield return "The health check cannot run in advance, for example because a raw line needs other sections.";
        else if (servers.All(static server => server.State == HaproxyServerState.Down))
            yield return NoServerPasses(host.Node);
    }

    private IEnumerable<string> SelinuxWarning()
    {
        char? Flag(string name) =>
            FileErrors.OrDefault(() => File.ReadAllText(Path.Join(host.SelinuxDirectory, name)))?.FirstOrDefault();
        if (Flag("enforce") == '1' && Flag("booleans/haproxy_connect_any") == '0')
        {
            yield return $"SELinux on {host.Node} denies HAProxy most ports. Run `setsebool -P haproxy_connect_any 1` "
                + "on every node.";
        }
    }

    private ImmutableArray<FileError> Validate(FileSetContent content, ImmutableArray<GeneratedFile> generated) =>
        host.Validate(content with
        {
            Files = [.. content.Files.Where(static file => file.Origin != FileOrigin.Services)
                .Concat(generated.Select(file => new ManagedFile
                {
                    Path = file.Path, Hash = host.Blobs.Add(file.Content), Size = file.Content.Length,
                    Origin = FileOrigin.Services, IsSecret = file.IsSecret,
                }))
                .OrderBy(static file => file.Path, StringComparer.Ordinal)],
        });
}
