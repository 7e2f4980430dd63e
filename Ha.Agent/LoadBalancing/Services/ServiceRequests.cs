using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>The control method <c>services</c>.</summary>
internal sealed class ServiceRequests(
    ServiceHost host, ServiceGenerator files, ServicePlanner planner, ConfigurationEditor editor) : IDisposable
{
    private const int MaxRollbackPolls = 40;
    private static readonly TimeSpan RollbackPollInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan PreviewQueueTimeout = TimeSpan.FromSeconds(10);

    private readonly ServicePreviews previews = new(host, files);

    // A preview occupies a thread of the fixed pool while HAProxy validates and checks.
    private readonly SemaphoreSlim previewTurn = new(1, 1);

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
        var states = host.States().ToLookup(static state => state.Id);
        return [.. document.Services.Select(service => new ServiceStatus
        {
            Health = states[service.Id].FirstOrDefault(),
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
        await AwaitRollbackAsync();
        var before = editor.Current;
        var (after, rejection) = await editor.ApplyAsync(Plan, actor, reason);
        if (after is null) return reply with { Rejection = rejection };
        var resource = new ServiceTopology(before).HaproxyOf(Subject(request, before, after))!;
        return reply with { Rollout = host.RolloutOf(resource, after.Version) };

        EditPlan Plan(ConfigurationDocument current)
        {
            before = current;
            var plan = planner.Plan(request, current);
            return plan.Rejection is null && host.Unavailable() is { } unavailable ? new(null, unavailable) : plan;
        }
    }

    // A failed change is about to be undone, and one that built on it would fail with it.
    private async Task AwaitRollbackAsync()
    {
        var document = editor.Current;
        if (!new ServiceTopology(document).Haproxies.Any(resource =>
            host.RolloutOf(resource, document.Version).State is RolloutState.Rejected or RolloutState.RolledBack))
            return;
        for (var poll = 0; poll < MaxRollbackPolls && editor.Current.Version == document.Version; poll++)
            await Task.Delay(RollbackPollInterval, editor.Clock);
    }

    private async Task<ControlReply> PreviewAsync(ServiceRequest request, ControlReply reply)
    {
        if (!await previewTurn.WaitAsync(PreviewQueueTimeout))
            return Unavailable(reply, "other previews are in progress; retry");
        try
        {
            var before = editor.Current;
            var plan = planner.Plan(request, before);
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
