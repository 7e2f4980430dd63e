using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.Commands;

/// <summary>The commands below <c>service</c> (docs/operating/services.md). Each returns its exit code.</summary>
internal sealed class ServiceCommand(RolloutClient client, bool dryRun)
{
    // Of concurrent commands, one succeeds in each round.
    private const int MaxAttempts = 100, MaxRetryDelayMs = 200;

    public int List() =>
        client.Print([.. All().Select(Shown)], HaJson.Default.ImmutableArrayServiceStatus, Table);

    public int Show(string id) => client.Print(
        Shown(Find(id)), HaJson.Default.ServiceStatus, static status => ServiceFileJson.Write(status.Service));

    public int Templates() => client.Print(ServiceTemplates.All, HaJson.Default.ImmutableArrayServiceTemplate,
        static templates => new StringBuilder().AppendTable(["TEMPLATE", "PORT", "SETTINGS"], templates.Select(
            static template => new[] { template.Name, $"{template.Port}", template.Description })).ToString());

    /// <summary>Fails if the request is neither served nor redirected on any virtual IP.</summary>
    public int Test(UrlTest test)
    {
        var routes = client.Send(new ServiceRequest { Action = ServiceAction.TestUrl, Test = test }).Routes
            ?? throw new RequestFailedException("the agent's response has no routes");
        client.Print(routes, HaJson.Default.ImmutableArrayUrlRoute,
            static all => string.Join('\n', all.Select(TextOf)));
        return routes.Any(static route => route.Rule is null || route.Location is not null)
            ? ExitCode.Done : ExitCode.Failed;
    }

    public int Add(ServiceDefinition service, AcmeSettings? acme = null)
    {
        var clock = Stopwatch.StartNew();
        var code = Change(new() { Action = ServiceAction.Add, Service = service, Acme = acme });
        if (code == ExitCode.Done && acme is not null && !dryRun)
            new CertificateCommand(client).FollowOrder(service.Id, clock);
        return code;
    }

    public int Put(ServiceDefinition service, string? tag) => Change(Replacement(service, tag));

    public int Remove(string id) => Change(new() { Action = ServiceAction.Remove, Id = id });

    /// <summary>Changes a part of a service. If another change comes first, it is applied to that one's result.
    /// </summary>
    public int Update(string id, Func<ServiceStatus, ServiceDefinition> change) => Retry(() =>
    {
        var status = Find(id);
        return Replacement(change(status), status.Tag) with { Basis = status.Service };
    });

    /// <summary>Sends a request, and builds it again while it is outdated.</summary>
    public int Retry(Func<ServiceRequest> build)
    {
        for (var attempt = 1; ; attempt++)
        {
            var request = build();
            if (dryRun) return Preview(request);
            var reply = client.TrySend(request);
            if (reply.Rejection?.Kind != ChangeRejectionKind.Outdated || attempt == MaxAttempts)
                return client.Follow(RolloutClient.Accepted(reply));
            Thread.Sleep(RandomNumberGenerator.GetInt32(MaxRetryDelayMs));
        }
    }

    public int AddServer(string id, ServiceServer server) => Update(id, status =>
        status.Service.Servers.Any(known => known.Address == server.Address)
            ? throw new CommandException($"{id} already has the server {server.Address}", ExitCode.Refused)
            : status.Service with { Servers = status.Service.Servers.Add(server) });

    public int RemoveServer(string id, string server) => Update(id, status =>
    {
        var servers = status.Service.Servers;
        ImmutableArray<ServiceServer> kept = [.. servers.Where((known, index) =>
            known.Address != server && status.ServerNames.ElementAtOrDefault(index) != server)];
        return kept.Length < servers.Length ? status.Service with { Servers = kept } : throw new CommandException(
            $"{id} has no server {server}; 'ha-agent service show {id}' lists its servers", ExitCode.Refused);
    });

    public int SetPath(string id, string path, Func<PathRule, PathRule> change) => Update(id, status =>
    {
        var rules = status.Service.PathRules;
        return status.Service with
        {
            PathRules = FindRule(status, path) is { } known
                ? rules.Replace(known, change(known)) : rules.Add(change(new() { Path = path })),
        };
    });

    public int RemovePath(string id, string path) => Update(id, status => status.Service with
    {
        PathRules = status.Service.PathRules.Remove(FindRule(status, path) ?? throw new CommandException(
            $"{id} has no rule for {path}; 'ha-agent service show {id}' lists its rules", ExitCode.Refused)),
    });

    public int Edit(string id, EditorSession editor)
    {
        var status = Shown(Find(id));
        return editor.Run($"{id}.json", Encoding.UTF8.GetBytes(ServiceFileJson.Write(status.Service)),
            draft => Preview(Replacement(ServiceFileJson.Read(draft, id), tag: null)),
            draft => Put(ServiceFileJson.Read(draft, id), status.Tag));
    }

    private ServiceStatus Shown(ServiceStatus status) => client.WithSecrets ? status
        : status with { Service = HiddenSecrets.HideAll(status.Service, HaJson.Default.ServiceDefinition) };

    private static string TextOf(UrlRoute route) => new StringBuilder().AppendLine(route.Summary)
        .AppendJoin("", route.Describe().Select(static line => $"  {line.Label,-20}{line.Text}\n"))
        .AppendSection("Warnings", route.Warnings).ToString();

    private static PathRule? FindRule(ServiceStatus status, string path) => status.Service.PathRules
        .FirstOrDefault(rule => UrlPaths.Prefix(rule.Path) == UrlPaths.Prefix(PastedValues.Prefix(path)));

    private static ServiceRequest Replacement(ServiceDefinition service, string? tag) =>
        new() { Action = ServiceAction.Put, Id = service.Id, Service = service, ExpectedTag = tag };

    public int Change(ServiceRequest request) => dryRun ? Preview(request) : client.Follow(client.Send(request));

    private int Preview(ServiceRequest request)
    {
        var preview = client.Send(request with { Preview = true, WithSecrets = client.WithSecrets }).Preview
            ?? throw new RequestFailedException("the agent's response has no preview");
        client.Print(preview, HaJson.Default.ServicePreview, Describe);
        return client.Report(preview.Errors);
    }

    public ImmutableArray<ServiceStatus> All(string? id = null) =>
        client.Send(new ServiceRequest { Action = ServiceAction.List, Id = id }).Services
        ?? throw new RequestFailedException("the agent's response has no services");

    public ServiceStatus Find(string id) => All(id).FirstOrDefault(status => status.Service.Id == id)
        ?? throw new CommandException($"there is no service {id}; see 'ha-agent service list'", ExitCode.Refused);

    private string Describe(ServicePreview preview) => new StringBuilder()
        .Append(client.ShowsGenerated && preview.Generated.Length > 0 ? preview.Generated.Trim('\n') + "\n\n" : "")
        .Append(FilesText.Differences(
            preview.Lines.IsEmpty ? [] : [new FileDifference { Path = preview.Path, Lines = preview.Lines }]))
        .AppendSection("Health check", [.. preview.Servers.Select(static server =>
            $"{server.Name}: {HaproxyText.StateOf(server)}, {server.Check?.Summarize() ?? "no check"}")])
        .AppendSection("New virtual IPs", preview.NewVirtualIps).AppendSection("Warnings", preview.Warnings)
        .Append(RiskPrompt.Describe(preview.Risks)).Append(dryRun ? "Dry run: nothing was changed.\n" : "").ToString();

    private static string Table(ImmutableArray<ServiceStatus> services) => services.IsEmpty
        ? "No service is defined. 'ha-agent service add --help' shows how to add one.\n"
        : new StringBuilder()
            .AppendTable(["SERVICE", "MODE", "LISTEN", "ROUTES", "SERVERS", "CERTIFICATES", "STATE"],
                services.Select(static status => Row(status.Service, status.Health)))
            .AppendSection("Problems", [.. services.Select(static status => status.Health?.Cause).OfType<string>()
                .Distinct()])
            .AppendSection("Warnings", [.. services.SelectMany(static status => status.Warnings,
                static (status, warning) => $"{status.Service.Id}: {warning}")]).ToString();

    private static string[] Row(ServiceDefinition service, ServiceHealth? health) =>
    [
        service.Id + (service.Maintenance == true ? " (maintenance)" : ""),
        ValueText.Of(service.Mode ?? ServiceMode.Http) + (service.Mode != ServiceMode.Forward ? ""
            : $"/{string.Join('+', ForwardedService.ProtocolsOf(service))}"),
        ValueText.Some(service.Listen),
        ValueText.Some([.. service.Hosts, .. service.Paths]),
        service.NotFound == true ? "status 404" : service.RedirectTo is { } url ? $"redirect to {url}"
            : ValueText.Some([.. service.Servers.Select(static server => server.Address)]),
        ValueText.Some(service.Certificates), ValueText.Of(health?.State ?? ServiceState.Unknown),
    ];
}
