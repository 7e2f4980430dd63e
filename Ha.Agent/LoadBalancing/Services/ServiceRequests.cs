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
    private readonly ChangeWarnings changeWarnings = new(host, files);
    private readonly UrlTests urls = new(host, files);

    // A preview occupies a thread of the fixed pool while HAProxy validates and checks.
    private readonly SemaphoreSlim previewTurn = new(1, 1);

    public ServiceEdits Edits { get; } = new(host, editor);

    /// <summary>Responds with the list, a preview, the rollout of a change, or a rejection.</summary>
    public Task<ControlReply> RespondAsync(ControlRequest control, string actor) =>
        RespondAsync(control, actor, first: null);

    /// <param name="first">A step that must succeed before a change begins.</param>
    public async Task<ControlReply> RespondAsync(ControlRequest control, string actor, Task<ChangeRejection?>? first)
    {
        var reply = new ControlReply { Id = control.Id };
        if (control.Services is not { } request)
            return reply with { Error = "method services needs the field services" };
        if (request.Action == ServiceAction.List) return reply with { Services = List(request) };
        if (request.Action == ServiceAction.ListAccess) return reply with { AccessLists = Lists(request.Restricted) };
        try
        {
            if (request.Action == ServiceAction.TestUrl) return urls.Respond(request.Test, editor.InUse, reply);
            if (editor.Conflict is { } conflict) return reply with { Rejection = conflict };
            return request.Preview ? await PreviewAsync(request, control.Force == true, reply)
                : await ChangeAsync(request, control, actor, reply, first);
        }
        catch (RejectedException rejected)
        {
            return reply with { Rejection = rejected.Rejection };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NetlinkException)
        {
            return Unavailable(reply, $"{host.Node} cannot check the request ({e.Message}); retry on any node");
        }
    }

    /// <summary>Why a change would be rejected now, short of its rehearsal; null if it would not.</summary>
    public ChangeRejection? FindRejection(ServiceRequest request, Confirmation? confirmation)
    {
        if (editor.Conflict is { } conflict) return conflict;
        var current = editor.Current;
        var plan = Plan(request, current);
        return plan.Document is not { } next ? (ChangeRejection?)plan.Value
            : files.Risks.Review(current, next) is var risks && risks.Permits(confirmation) ? null
            : ChangeRejection.Of(risks);
    }

    public void Dispose() => previewTurn.Dispose();

    private ImmutableArray<ServiceStatus> List(ServiceRequest request)
    {
        var document = editor.InUse;
        // A failing disk must not hide the services.
        var topology = new ServiceTopology(FileErrors.OrDefault(() => files.Migrated(document)) ?? document);
        var warnings = topology.Haproxies.ToDictionary(static resource => resource,
            resource => FileErrors.OrDefault(() => files.WarningsOf(topology, resource)));
        var states = host.States().ToLookup(static state => state.Id);
        var review = new AccessReview(topology.Services);
        bool IsWanted(ServiceDefinition service) => (request.Id ?? service.Id) == service.Id;
        var wanted = document.Services.Where(IsWanted);
        return [.. wanted.Zip(topology.Services.Where(IsWanted), (service, resolved) => new ServiceStatus
        {
            Health = states[service.Id].FirstOrDefault(),
            Service = request.Restricted ? ServiceMasks.Hide(service) : service,
            Tag = ServicePlanner.TagOf(service, document.Version),
            Resource = topology.HaproxyOf(service)!,
            Backend = ProxyNames.Backend(service),
            Frontends = ProxyNames.Frontends(service),
            ServerNames = [.. service.Servers.Select(ProxyNames.Server)],
            Warnings =
            [
                .. warnings[topology.HaproxyOf(service)!]?.Of(resolved) ?? [],
                .. review.Exposures(service.Id, includesOtherHosts: false),
            ],
        })];
    }

    private ImmutableArray<AccessListStatus> Lists(bool isRestricted)
    {
        var document = editor.InUse;
        return
        [
            .. from list in document.AccessLists
            let settings = ServiceMasks.AsService(list)
            select new AccessListStatus
            {
                List = isRestricted ? list with { Access = AccessRules.Of(ServiceMasks.Hide(settings)) } : list,
                Tag = ServicePlanner.TagOf(settings, document.Version),
                Services = [.. from user in document.Services where AccessRules.Uses(user, list.Id) select user.Id],
            },
        ];
    }

    private async Task<ControlReply> ChangeAsync(
        ServiceRequest request, ControlRequest control, string actor, ControlReply reply, Task<ChangeRejection?>? first)
    {
        var document = editor.Current;
        var topology = new ServiceTopology(document);
        var set = (request.Service ?? Subject(request, document)) is { } service ? topology.HaproxyOf(service)
            : topology.Haproxies.FirstOrDefault();
        Func<ImmutableArray<string>>? review = null;
        var applying = Edits.ApplyAsync(set ?? "", current =>
        {
            var plan = Plan(request, current);
            if (plan.Document is not { } next) return plan;
            var risks = files.Risks.ReviewWithoutRemovals(current, next);
            IEnumerable<ChangeRisk> All() => risks.Risks.Concat(files.Risks.OfRemovals(current, next));
            if (!risks.Permits(control.Confirmation))
                return ChangeRejection.Of(risks with { Risks = [.. All()] });
            review = () => [.. All().Select(static risk => risk.Text).Union(
                FileErrors.OrDefault(() => changeWarnings.Find(request, current, next).ToList()) ?? [])];
            return plan;
        }, actor, request.Reason is { Length: > 0 } given ? given : ReasonOf(request), control.Force == true, first);
        // Servers may respond slowly, so they are asked beside the rollout, unless the change is still queued.
        var warnings = review?.Invoke();
        var change = await applying;
        return change.AddTo(reply, warnings ?? review?.Invoke() ?? []);
    }

    private static string ReasonOf(ServiceRequest request) => request.Address is { } change
        ? $"{(change.CloseOld ? "Move" : "Extend")} the services of {change.From} to {change.To}"
        : (request.Action is ServiceAction.Add or ServiceAction.AddAccess ? "Add"
            : request.Action is ServiceAction.Put or ServiceAction.PutAccess ? "Change" : "Remove")
        + $" {(request.IsOfList() ? "access list" : "service")} {ServicePlanner.IdOf(request)}";

    private EditPlan Plan(ServiceRequest request, ConfigurationDocument current)
    {
        var plan = planner.Plan(request, current);
        return plan is ProposedConfiguration && host.Unavailable() is { } unavailable ? unavailable : plan;
    }

    private async Task<ControlReply> PreviewAsync(ServiceRequest request, bool isForced, ControlReply reply)
    {
        if (!await previewTurn.WaitAsync(PreviewQueueTimeout))
            return Unavailable(reply, "other previews are in progress; retry");
        try
        {
            var before = editor.Current;
            var plan = Plan(request, before);
            if (plan is ChangeRejection rejection) return reply with { Rejection = rejection };
            var after = plan.Document!;
            var preview = (Subject(request, after) ?? Subject(request, before)) is { } subject
                ? previews.Create(subject, before, after, request) : new() { Path = "", Generated = "" };
            if (preview is null) return Unavailable(reply, files.UnknownFiles("HAProxy"));
            var (version, risks) = files.Risks.Review(before, after);
            var warnings = changeWarnings.Find(request, before, after).Union(preview.Warnings)
                .Except(risks.Select(static risk => risk.Text));
            return reply with
            {
                Preview = preview with
                {
                    Risks = risks, BaseVersion = version, Warnings = [.. warnings],
                    Errors = preview.Errors.RemoveAll(error => isForced && error.IsRegression == true),
                    Service = request.Service is null ? null : ServiceMasks.Hide(Subject(request, after)!),
                },
            };
        }
        finally
        {
            previewTurn.Release();
        }
    }

    private static ServiceDefinition? Subject(ServiceRequest request, ConfigurationDocument document) =>
        HostPort.OfAddress(request.Address?.To, 1) is { } to
            ? ServiceAddresses.ServicesOn(document, to.Host).FirstOrDefault()
            : ServicePlanner.IdOf(request) is not { } id ? null : document.Services.FirstOrDefault(service =>
            request.IsOfList() ? AccessRules.Uses(service, id) : service.Id == id);

    private static ControlReply Unavailable(ControlReply reply, string detail) =>
        reply with { Rejection = new() { Kind = ChangeRejectionKind.Unavailable, Detail = detail } };
}
