using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Checks services against this node and the file set, and generates their files. Thread-safe.</summary>
/// <param name="collectPeers">Updates the stored peers of an HAProxy resource; may block briefly.</param>
internal sealed class ServiceGenerator(
    ServiceHost host, Func<string, ImmutableArray<TablePeer>, ImmutableArray<TablePeer>> collectPeers)
{
    private const int MaxErrors = 20;

    /// <summary>Half of HAProxy's buffer, which must also hold the message's own headers.</summary>
    private const int MaxHeaderBytes = 8 << 10;

    private static readonly TimeSpan MaxHashTime = TimeSpan.FromSeconds(5);

    /// <summary>The system's authorities on Debian, Red Hat and SUSE.</summary>
    private static readonly string[] AuthorityBundles =
        ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem"];

    private readonly EarlierDefaultsFile earlierDefaults = new(host.Blobs);
    private volatile CertificateInventory? certificates;

    public RiskGuard Risks => field ??= new(host, this);

    public static string? FindSystemAuthorities() => AuthorityBundles.FirstOrDefault(File.Exists);

    /// <summary>The generated files of a set, or why a service conflicts with its other files.</summary>
    public Generation Generate(ConfigurationDocument document, FileSetContent proposed)
    {
        if (document.Services.IsEmpty && proposed.Files.All(static file => file.Origin == FileOrigin.User))
            return new([], []);
        if (host.Haproxy(proposed.Name) is not { } haproxy)
            return new([], [new() { Node = host.Node, Message = UnknownFiles(proposed.Name) }]);
        var state = host.Configurations();
        var active = state?.History.Current?.Document ?? document;
        var earlier = earlierDefaults.Read(active.Services, proposed, haproxy.Layout);
        var topology = new ServiceTopology(Migrate(document, earlier, proposed, haproxy.Layout));
        var services = topology.ServicesOf(proposed.Name);
        ImmutableArray<FileError> errors = [.. FindConflicts(services, haproxy, proposed).Take(MaxErrors)
            .Select(conflict => new FileError
            {
                Node = host.Node, Path = conflict.Bind?.Path, Line = conflict.Bind?.Line,
                Message = $"service {conflict.Service.Id}: {conflict.Problem}; {conflict.Advice}",
            })];
        if (!errors.IsEmpty) return new([], errors);
        var context = ContextOf(topology, haproxy, proposed);
        var files = FilesOf(ServiceRenderer.Render(services, context), context, haproxy.Layout, proposed);
        // The list outlasts the trial of the migrated version, because a crash would bring back the one before it.
        if (earlier.Count > 0 && (state?.HasWritten(active.Version) == false || MayLackConfiguration(host.Cluster())
            || !ServiceEquality.AreEqual(Migrate(active, earlier, proposed, haproxy.Layout).Services, active.Services)))
            files = files.Add(EarlierDefaultsFile.Write(earlier, haproxy.Layout));
        var mode = services.SelectMany(ServiceMasks.Secrets).Any() ? FileModes.Text(FileModes.Private) : null;
        return new([.. files
            .Select(file => file.Path == haproxy.Layout.ServicesFile ? file with { Mode = mode } : file)], []);
    }

    /// <summary>The errors of the services that differ from an earlier configuration.</summary>
    /// <param name="files">The sets that go with the configuration; by default the committed ones.</param>
    public IEnumerable<DocumentFinding> Check(
        ConfigurationDocument document, ConfigurationDocument? earlier, Func<string, FileSetContent?>? files = null)
    {
        var (topology, unchanged) = (new ServiceTopology(document), ServiceEquality.Unchanged(earlier, document));
        if (PasswordHashes.LoadTime(topology.Services) is var time && time > MaxHashTime
            && (earlier is null || time > PasswordHashes.LoadTime(new ServiceTopology(earlier).Services)))
        {
            yield return new(FindingSeverity.Error, "/services",
                $"HAProxy would need about {time.TotalSeconds:0} s for the password hashes at each start and change",
                "enter the passwords themselves, or use `htpasswd -B` without `-C`, and share them in access lists");
        }

        foreach (var finding in TrustChecks.Run(document, earlier)) yield return finding;
        foreach (var services in document.Services.Where(service => !unchanged.ContainsKey(service.Id))
            .GroupBy(service => topology.HaproxyOf(service)!))
        {
            if (host.Haproxy(services.Key) is not { } haproxy
                || (files ?? host.Committed)(services.Key) is not { } content) continue;
            var sockets = ForeignSockets(haproxy);
            var taken = services.SelectMany(ServiceListener.OnTcp).SelectMany(
                listener => listener.Addresses.Where(sockets).Take(1),
                (listener, address) => new Conflict(listener.Service, listener.Field,
                    $"another process, such as the dashboard or the API, uses port {address.Port} on all "
                        + $"addresses of {host.Node}", "choose another port, or bind that process to one address"));
            foreach (var conflict in FindConflicts(services, haproxy, content).Concat(taken)
                .Concat(services.SelectMany(FindLargeHeaders)).Concat(services.SelectMany(FindServersOnNodes))
                .Concat(services.SelectMany(service => FindTakenUdpPorts(service, earlier)))
                .Concat(services.SelectMany(service => FindMissingRoots(service, earlier)))
                .Concat(services.SelectMany(service => FindShortNames(service, earlier))).Take(MaxErrors))
            {
                yield return new(FindingSeverity.Error,
                    $"/services/{document.Services.IndexOf(conflict.Service)}{conflict.Field}",
                    conflict.Problem, conflict.Advice);
            }
        }
    }

    /// <summary>Like <see cref="Check"/>, but a failing disk does not block a change of the configuration.</summary>
    public IEnumerable<DocumentFinding> CheckIfReadable(
        ConfigurationDocument document, ConfigurationDocument? earlier, Func<string, FileSetContent?>? files = null)
    {
        try
        {
            return [.. Check(document, earlier, files), .. FindRenamed(document, earlier ?? document),
                .. ReviewAccess(document, earlier ?? document)];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [new(FindingSeverity.Warning, "/services",
                $"the ports and certificates were not checked: {e.Message}", "check the result of the rollout")];
        }
    }

    /// <summary>A configuration as it is rendered while the migration of its services is not stored.</summary>
    public ConfigurationDocument Migrated(ConfigurationDocument document) => Unmigrated(document)
        .Aggregate(document, (result, set) => Migrate(result, set.Releases, set.Content, set.Layout));

    /// <summary>The committed sets that list a service of the configuration for the migration.</summary>
    public List<string> UnmigratedSets(ConfigurationDocument document) =>
        [.. Unmigrated(document).Select(static set => set.Content.Name)];

    public string UnknownFiles(string resource) =>
        $"{host.Node} has not found the files of {resource} yet; check that HAProxy is installed there, and retry";

    /// <summary>What the renderer needs besides the services.</summary>
    public RenderContext ContextOf(ServiceTopology topology, LocalHaproxy haproxy, FileSetContent content)
    {
        var (layout, user) = (haproxy.Layout, UserConfiguration.Read(haproxy, content.Files, host.Blobs));
        return new(layout.Directory, layout.Certificate, layout.ServerStateFile)
        {
            HasLog = user.HasLog,
            MaySampleLog = !user.LogsEachRequest,
            TicketKeys = user.ForbidsTickets ? null : layout.TicketKeysFile,
            MaxConnections = user.MaxConnections,
            LimitsOldWorkers = user.LimitsOldWorkers,
            LimitsCheckSpread = user.LimitsCheckSpread,
            ConfiguresLua = user.ConfiguresLua,
            HasTestSockets = haproxy.CanCreateTestSockets && !user.ConfiguresSockets,
            BufferSize = user.BufferSize,
            Peers = topology.ServicesOf(content.Name).Any(ServiceRenderer.HasTable)
                ? collectPeers(content.Name, PeerFiles.Read(content, layout, host.Blobs)) : [],
            Acme = AcmeOf(topology, haproxy, content, user),
            TranslatedAddresses = topology.TranslatedAddresses,
            Certificates = CertificatesOf(content, layout),
            SystemAuthorities = FindSystemAuthorities(),
        };
    }

    /// <summary>The committed certificates, by name.</summary>
    public ImmutableDictionary<string, ServedCertificate> CertificatesOf(ServiceTopology topology) =>
        topology.Haproxies is [var first, ..] && host.Committed(first) is { } content
        && host.Haproxy(first) is { } haproxy
            ? CertificatesOf(content, haproxy.Layout) : ImmutableDictionary<string, ServedCertificate>.Empty;

    /// <summary>The warnings for the services of an HAProxy, given its committed certificates.</summary>
    public ServiceWarnings? WarningsOf(ServiceTopology topology, string resource) =>
        host.Committed(resource) is { } content ? WarningsOf(topology, content) : null;

    public ServiceWarnings? WarningsOf(ServiceTopology topology, FileSetContent content) =>
        host.Haproxy(content.Name) is { } haproxy
            ? new(topology.ServicesOf(content.Name), CertificatesOf(content, haproxy.Layout), DateTimeOffset.UtcNow)
            : null;

    public ImmutableArray<GeneratedFile> FilesOf(
        RenderedServices rendered, RenderContext context, GeneratedLayout layout, FileSetContent content) =>
        rendered.Sections.IsEmpty ? [] :
        [
            .. rendered.Files.Add(layout.ServicesFile, rendered.ToText())
                .Select(static file =>
                    new GeneratedFile(file.Key, Encoding.UTF8.GetBytes(file.Value), IsSecret: false)),
            .. PeerFiles.Write(context, content, host.Blobs),
            .. rendered.Sections.Any(section => section.Text.Contains(layout.TicketKeysFile, StringComparison.Ordinal))
                ? [TicketKeys.Of(content, layout.TicketKeysFile, host.Blobs)] : ImmutableArray<GeneratedFile>.Empty,
        ];

    // Such a node could get the files, restart alone, and generate them from its earlier version.
    private static bool MayLackConfiguration(ClusterSnapshot? cluster) => cluster is not null
        && (cluster.View?.Members.Length != cluster.Nodes.Length
            || cluster.ServiceFindings.Any(static finding => finding.Kind == ServiceFinding.ConfigurationUnsaved));

    private IEnumerable<UnmigratedSet> Unmigrated(ConfigurationDocument document) => document.Services.IsEmpty ? [] :
        from content in new ServiceTopology(document).Haproxies.Select(host.Committed).OfType<FileSetContent>()
        let layout = host.Haproxy(content.Name)?.Layout
        where layout is not null
        let releases = earlierDefaults.Read(document.Services, content, layout)
        where releases.Count > 0
        select new UnmigratedSet(content, layout, releases);

    private ConfigurationDocument Migrate(ConfigurationDocument document, Dictionary<string, EarlierRelease> releases,
        FileSetContent content, GeneratedLayout layout) => releases.Count == 0 ? document : document with
    {
        Services = ServiceMigration.Apply(document.Services, releases, CertificatesOf(content, layout)),
    };

    private IEnumerable<DocumentFinding> FindRenamed(ConfigurationDocument next, ConfigurationDocument earlier)
    {
        var (before, after) = (new ServiceTopology(earlier).Haproxies, new ServiceTopology(next).Haproxies);
        return from gone in before.Except(after)
               where after.Except(before).Any()
                   && host.Committed(gone)?.Files.Any(static file => file.Origin != FileOrigin.User) == true
               select new DocumentFinding(FindingSeverity.Error, "/resources",
                   $"under another id, {gone} would lose its certificates, managed files and server overrides",
                   $"keep the id {gone}");
    }

    public static IEnumerable<DocumentFinding> ReviewAccess(ConfigurationDocument next, ConfigurationDocument earlier)
    {
        AccessReview before = new(new ServiceTopology(earlier).Services),
            after = new(new ServiceTopology(next).Services);
        return after.RevocationsSince(before)
            .Concat(after.ChangedSince(before).SelectMany(id => after.Exposures(id, includesOtherHosts: true)))
            .Distinct().Take(MaxErrors).Select(static warning => new DocumentFinding(
                FindingSeverity.Warning, "/services", warning.TrimEnd('.'), "check that this is intended"));
    }

    // These three are not rules of the configuration's reader, which must accept what earlier releases have stored.
    private static IEnumerable<Conflict> FindLargeHeaders(ServiceDefinition service) =>
        from list in new[]
        {
            (Field: "/requestHeaders", Headers: service.RequestHeaders),
            (Field: "/responseHeaders", Headers: service.ResponseHeaders),
        }
        where list.Headers.Sum(static header => header.Name.Length + (header.Value?.Length ?? 0)) > MaxHeaderBytes
        select new Conflict(service, list.Field,
            $"the headers exceed {MaxHeaderBytes} bytes, so HAProxy would respond with errors", "shorten them");

    private static IEnumerable<Conflict> FindMissingRoots(ServiceDefinition service, ConfigurationDocument? earlier) =>
        from file in service.PathRules
            .Select(static (rule, at) => (Field: $"/pathRules/{at}/clientAuthorities", Pem: rule.ClientAuthorities))
            .Append((Field: "/clientAuthorities", Pem: service.ClientAuthorities))
            .Append((Field: "/serverAuthorities", Pem: service.ServerAuthorities))
        where file.Pem is not null && new AuthorityFile(file.Pem).LacksRoot
            && earlier?.Services.Any(known => known.Id == service.Id && known.ClientAuthorities == file.Pem) != true
        select new Conflict(service, file.Field, "an intermediate authority lacks its root, so handshakes would fail",
            "append its chain up to the root; that admits no client of the root's other intermediates");

    private static IEnumerable<Conflict> FindShortNames(ServiceDefinition service, ConfigurationDocument? earlier) =>
        from server in ServiceBackend.ServersIn(service)
        let address = HostPort.Parse(server.Server.Address)
        where address.IsName && !address.Host.Contains('.', StringComparison.Ordinal) && earlier?.Services.Any(known =>
            known.Id == service.Id && known.Servers.Any(other => other.Address == server.Server.Address)) != true
        select new Conflict(service, $"{server.Field}/address",
            $"HAProxy cannot resolve {address.Host}, because it uses neither /etc/hosts nor search domains",
            "use the fully qualified name or the IP address");

    // The rules would silently take that process's clients.
    private IEnumerable<Conflict> FindTakenUdpPorts(ServiceDefinition service, ConfigurationDocument? earlier) =>
        from listener in ServiceListener.Of(service)
        where listener.UsesUdp
        let vip = IPAddress.Parse(listener.Address.Host)
        from socket in host.UdpListeners().Where(socket =>
            socket.Address.Equals(vip) || UserConfiguration.IsWildcardFor(socket.Address, vip, isV6Only: false))
            .Select(socket => listener.Address with { Port = socket.Port }).Where(listener.Covers).Take(1)
        where earlier?.Services.SelectMany(ServiceListener.Of).Any(old => old.UsesUdp && old.Covers(socket)) != true
        select new Conflict(service, listener.Field, $"another process uses UDP port {socket.Port} on {host.Node}",
            "choose another port, or bind that process to the node's own address");

    private IEnumerable<Conflict> FindServersOnNodes(ServiceDefinition service) =>
        service.Mode != ServiceMode.Forward ? [] : host.NodeAddresses().Distinct().Join(
            ServiceBackend.ServersIn(service), static node => $"{node}",
            static entry => HostPort.Parse(entry.Server.Address).Host,
            (node, entry) => new Conflict(service, $"{entry.Field}/address",
                $"{node} belongs to a node, which cannot both forward a connection and end it",
                "use the mode `tcp`, or let that server listen on the virtual IP"));

    private ImmutableDictionary<string, ServedCertificate> CertificatesOf(
        FileSetContent content, GeneratedLayout layout)
    {
        var inventory = new CertificateInventory(content, layout, host.Blobs, certificates);
        if (inventory.All.Any()) certificates = inventory;
        return inventory.Served;
    }

    private AcmeResponse? AcmeOf(
        ServiceTopology topology, LocalHaproxy haproxy, FileSetContent content, UserConfiguration user)
    {
        if (content.Files.FirstOrDefault(file => file.Path == haproxy.Layout.ThumbprintFile) is not { } thumbprint)
            return null;
        IEnumerable<HostPort> Ports(string resource) =>
            topology.ServicesOf(resource).SelectMany(ServiceListener.OnTcp).SelectMany(static used => used.Addresses);
        var isTaken = ForeignSockets(haproxy);
        var addresses = topology.AddressesOf(content.Name).Concat(Ports(content.Name).Select(static port => port.Host))
            .Distinct().Where(static address => !IPAddress.Parse(address).IsIPv6LinkLocal)
            .Select(static address => new HostPort(address, ServiceListener.HttpPort))
            .Except(topology.Haproxies.Remove(content.Name).SelectMany(Ports))
            .Where(address => user.FindBind(address) is null && !isTaken(address));
        var names = Path.Join(haproxy.Layout.AcmeDirectory, "http-names");
        return new(Encoding.ASCII.GetString(host.Blobs.Read(thumbprint.Hash)).Trim(), [.. addresses],
            content.Files.Any(file => file.Path == names) ? names : null);
    }

    // A wildcard that the files on disk do not explain is another process's. Services bind one for a translated IP.
    private Func<HostPort, bool> ForeignSockets(LocalHaproxy haproxy)
    {
        var (sockets, installed) = (host.Listeners().ToList(), UserConfiguration.Read(haproxy, [], host.Blobs));
        installed.AddBindsOf(haproxy.Layout.ServicesFile);
        return address => installed.FindBind(address) is null && sockets.Exists(socket => socket.Port == address.Port
            && UserConfiguration.IsWildcardFor(socket.Address, IPAddress.Parse(address.Host), isV6Only: false));
    }

    private IEnumerable<Conflict> FindConflicts(
        IEnumerable<ServiceDefinition> services, LocalHaproxy haproxy, FileSetContent content)
    {
        var user = UserConfiguration.Read(haproxy, content.Files, host.Blobs);
        var paths = content.Files.Select(static file => file.Path).ToHashSet(StringComparer.Ordinal);
        foreach (var service in services)
        {
            foreach (var (index, name) in service.Certificates.Index())
            {
                if (paths.Contains(haproxy.Layout.Certificate(name))) continue;
                yield return new(service, $"/certificates/{index}", $"the certificate {name} does not exist",
                    "add it first, or choose one from `ha-agent certificate list`");
            }

            foreach (var listener in ServiceListener.OnTcp(service))
            {
                if (listener.Addresses.FirstOrDefault(port => user.FindBind(port) is not null) is not { } bound)
                    continue;
                var bind = user.FindBind(bound)!;
                yield return new(service, listener.Field, $"{bind.Path}:{bind.Line} also binds {bound}",
                    "choose another port, or replace that frontend in one change with `ha-agent apply`", bind);
            }
        }
    }

    private sealed record UnmigratedSet(
        FileSetContent Content, GeneratedLayout Layout, Dictionary<string, EarlierRelease> Releases);

    private sealed record Conflict(
        ServiceDefinition Service, string Field, string Problem, string Advice, UserBind? Bind = null);
}
