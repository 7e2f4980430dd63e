using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>The control method <c>services</c>.</summary>
internal sealed class ServiceRequests(
    ServiceHost host, ServiceGenerator files, ServicePlanner planner, ConfigurationEditor editor) : IDisposable
{
    private static readonly TimeSpan PreviewQueueTimeout = TimeSpan.FromSeconds(10);

    private readonly ServicePreviews previews = new(host, files);
    private readonly ServiceUpgrades upgrades = new(host, files);

    // A preview occupies a thread of the fixed pool while HAProxy validates and checks.
    private readonly SemaphoreSlim previewTurn = new(1, 1);

    public ServiceEdits Edits { get; } = new(host, editor);

    /// <summary>Responds with the list, a preview, the rollout of a change, or a rejection.</summary>
    public async Task<ControlReply> RespondAsync(ControlRequest control, string actor)
    {
        var reply = new ControlReply { Id = control.Id };
        if (control.Services is not { } request)
            return reply with { Error = "method services needs the field services" };
        if (request.Action == ServiceAction.List) return reply with { Services = List(request.Restricted) };
        if (editor.Conflict is { } conflict) return reply with { Rejection = conflict };
        try
        {
            return request.Preview ? await PreviewAsync(request, reply) : await ChangeAsync(request, actor, reply);
        }
        catch (RejectedException rejected)
        {
            return reply with { Rejection = rejected.Rejection };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NetlinkException)
        {
            return Unavailable(reply, $"{host.Node} cannot check the change ({e.Message}); retry, or use another node");
        }
    }

    public void Dispose() => previewTurn.Dispose();

    private ImmutableArray<ServiceStatus> List(bool isRestricted)
    {
        var document = editor.InUse;
        var topology = new ServiceTopology(document);
        // A failing disk must not hide the services.
        var warnings = topology.Haproxies.ToDictionary(static resource => resource,
            resource => FileErrors.OrDefault(() => files.WarningsOf(topology, resource)));
        var earlier = files.WithEarlierDefaults(document);
        var states = host.States().ToLookup(static state => state.Id);
        return [.. document.Services.Select(service => new ServiceStatus
        {
            Health = states[service.Id].FirstOrDefault(),
            HasEarlierDefaults = earlier.Contains(service.Id) ? true : null,
            Service = isRestricted ? ServiceMasks.Hide(service) : service,
            Tag = ServicePlanner.TagOf(service, document.Version),
            Resource = topology.HaproxyOf(service)!,
            Backend = ProxyNames.Backend(service),
            Frontends = ProxyNames.Frontends(service),
            ServerNames = [.. service.Servers.Select(ProxyNames.Server)],
            Warnings = [.. warnings[topology.HaproxyOf(service)!]?.Of(service) ?? []],
        })];
    }

    private async Task<ControlReply> ChangeAsync(ServiceRequest request, string actor, ControlReply reply)
    {
        var verb = request.Action == ServiceAction.Put ? "Change" : request.Action.ToString();
        var reason = request.Reason is { Length: > 0 } given ? given : $"{verb} service {ServicePlanner.IdOf(request)}";
        var document = editor.Current;
        var service = request.Service ?? document.Services.FirstOrDefault(known => known.Id == request.Id);
        var set = service is null ? null : new ServiceTopology(document).HaproxyOf(service);
        var (rollout, rejection) = request.Action == ServiceAction.Upgrade
            ? upgrades.Submit(request, document, actor)
            : await Edits.ApplyAsync(set ?? "", current => Plan(request, current), actor, reason);
        return reply with { Rollout = rollout, Rejection = rejection };
    }

    private EditPlan Plan(ServiceRequest request, ConfigurationDocument current)
    {
        var plan = planner.Plan(request, current);
        return plan.Rejection is null && host.Unavailable() is { } unavailable ? new(null, unavailable) : plan;
    }

    private async Task<ControlReply> PreviewAsync(ServiceRequest request, ControlReply reply)
    {
        if (!await previewTurn.WaitAsync(PreviewQueueTimeout))
            return Unavailable(reply, "other previews are in progress; retry");
        try
        {
            var before = editor.Current;
            if (request.Action == ServiceAction.Upgrade)
                return reply with { Preview = upgrades.Preview(request, before) };
            var plan = Plan(request, before);
            if (plan.Proposed?.Reading.Document is not { } after) return reply with { Rejection = plan.Rejection };
            return previews.Create(Subject(request, before, after), before, after, request.Restricted) is { } preview
                ? reply with { Preview = preview } : Unavailable(reply, files.UnknownFiles("HAProxy"));
        }
        finally
        {
            previewTurn.Release();
        }
    }

    private static ServiceDefinition Subject(
        ServiceRequest request, ConfigurationDocument before, ConfigurationDocument after) =>
        after.Services.Concat(before.Services).First(service => service.Id == ServicePlanner.IdOf(request));

    private static ControlReply Unavailable(ControlReply reply, string detail) =>
        reply with { Rejection = new() { Kind = ChangeRejectionKind.Unavailable, Detail = detail } };
}
