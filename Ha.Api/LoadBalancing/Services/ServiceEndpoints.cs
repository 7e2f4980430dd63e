using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Cluster.Operations;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Documentation;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Microsoft.Net.Http.Headers;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>Load-balanced services. The agent decides which changes need the permission <c>configure</c>.</summary>
internal static class ServiceEndpoints
{
    private const string Restrictions =
        "Raw lines, new virtual IPs, loopback and link-local servers, and changes that would reveal a masked value " +
        "need the permission 'configure'.";

    private static readonly KnownParameter Preview = new("preview",
        "Change nothing, and return 200 with the generated configuration, its differences and HAProxy's errors.",
        ["true", "false"]);
    private static readonly KnownParameter[] Ordering =
    [
        new("acme", "Order a certificate for the host names, which needs the permission 'configure'. The service then "
            + "listens on port 443 of the only virtual IP and redirects port 80, unless it says otherwise.",
            ["true", "false"]),
        new("email", "With 'acme': use Let's Encrypt with this contact address. Default: the cluster's ACME account."),
        new("acceptTerms", "With 'email': accept the authority's terms of service.", ["true", "false"]),
    ];

    public static readonly KnownHeader IfMatch =
        new(HeaderNames.IfMatch, "The ETag, or 'tag', that the object must still have.");
    public static readonly BodyLimit Limit = new(LoadBalancerRoutes.MaxBodyBytes);

    public static ProblemResult OtherId =>
        ProblemResult.Malformed(new ProblemError("/id", "Must be the id in the path; it cannot be changed."));

    public static ProblemResult Unknown(string id) =>
        new(ProblemType.NotFound, $"Service '{id}' does not exist.");

    public static RouteHandlerBuilder ChangesServices(
        this RouteHandlerBuilder route, params ReadOnlySpan<KnownParameter> others) => route
        .StartsRollout([Preview, ConfirmationQuery.Confirm, ConfirmationQuery.BaseVersion, .. others])
        .WithMetadata(new AlternativeResponse(typeof(ServicePreview))).WithProblems(ProblemType.ConfirmationNeeded);

    public static void MapServices(this RouteGroupBuilder api)
    {
        var services = api.MapGroup("/services").WithTags("Services");
        services.MapGet("", ListAsync).WithName("listServices").WithSummary("List services")
            .WithDescription(
                "Returns each definition with its health, and the names under which /haproxy reports it. Without " +
                "the permission 'configure', header values, password hashes and raw lines are masked as ***.")
            .Produces<Page<ServiceStatus>>();
        services.MapPost("", AddAsync).WithName("createService").WithSummary("Create a service")
            .WithDescription($"A listen address that is not a virtual IP becomes one. {Restrictions}")
            .ChangesServices(Ordering).WithMetadata(Limit);
        services.MapGet("/{id}", GetAsync).WithName("getService").WithSummary("Get a service")
            .WithDescription("Returns one item of listServices, with its 'tag' as the ETag.")
            .Produces<ServiceStatus>();
        services.MapPut("/{id}", PutAsync).WithName("putService").WithSummary("Create or replace a service")
            .WithMetadata(new AcceptsResponse(typeof(ServiceStatus), "service"))
            .WithDescription($"Send the result of getService or its 'service'; *** keeps a value. {Restrictions}")
            .ChangesServices().WithMetadata(Limit, IfMatch);
        services.MapDelete("/{id}", RemoveAsync).WithName("deleteService").WithSummary("Delete a service")
            .WithDescription("Removes the service from HAProxy on all nodes. Its virtual IPs and certificates remain.")
            .ChangesServices().WithMetadata(IfMatch);
        api.MapPost("/address-changes", ChangeAddressAsync).WithName("changeAddress").WithTags("Services")
            .Need(Right.Configure).WithSummary("Give the services of a virtual IP another one")
            .WithDescription(
                "The services listen on both addresses. Repeat the request with 'closeOld' when no client uses the "
                + "old one. Its virtual IP remains.")
            .ChangesServices();
        api.MapGet("/service-templates", ListTemplates).WithName("listServiceTemplates").WithTags("Services")
            .WithSummary("List service templates")
            .WithDescription("Set the id, addresses and servers of a template's 'service', and create it.");
        api.MapGet("/virtual-servers", ListVirtualServers).WithName("listVirtualServers").WithTags("Services")
            .WithSummary("List layer-4 services")
            .WithDescription(
                "Returns this node's IPVS services with the health, weight and connections of their real servers. " +
                "Define them in the section 'virtualServers' of /configuration.");
    }

    private static Results<Ok<Page<VirtualServerStatus>>, ProblemResult> ListVirtualServers(AgentClient agent) =>
        agent.State.Snapshot is { } snapshot
            ? TypedResults.Ok(new Page<VirtualServerStatus>(snapshot.VirtualServers, null)) : StateReading.NoState;

    private static Ok<Page<ServiceTemplate>> ListTemplates() =>
        TypedResults.Ok(new Page<ServiceTemplate>(ServiceTemplates.All, null));

    private static async Task<IResult> ListAsync(AgentQueues agent, HttpContext context)
    {
        var reply = await ReadAsync(agent, context);
        return reply.ToPage(reply.Services);
    }

    private static async Task<IResult> GetAsync(string id, AgentQueues agent, HttpContext context)
    {
        var reply = await ReadAsync(agent, context);
        if (reply.Services is not { } services) return AgentQueues.ProblemOf(reply);
        if (services.FirstOrDefault(status => status.Service.Id == id) is not { } found) return Unknown(id);

        context.Response.Headers.ETag = $"\"{found.Tag}\"";
        return TypedResults.Ok(found);
    }

    private static Task<IResult> AddAsync(ServiceDefinition service, string? preview, string? acme, string? email,
        string? acceptTerms, [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes,
        HttpContext context) => SendAsync(new()
        {
            Action = ServiceAction.Add, Id = service.Id, Service = service, Preview = preview == "true",
            Acme = acme == "true" ? new() { Email = email ?? "", AcceptTerms = acceptTerms == "true" } : null,
        }, query, agent, changes, context);

    private static async Task<IResult> PutAsync(string id, ServiceDefinition service, string? preview,
        [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context) =>
        service.Id != id ? OtherId
            : await SendAsync(
                new() { Action = ServiceAction.Put, Id = id, Service = service, Preview = preview == "true" },
                query, agent, changes, context);

    private static Task<IResult> RemoveAsync(string id, string? preview,
        [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context) =>
        SendAsync(new() { Action = ServiceAction.Remove, Id = id, Preview = preview == "true" },
            query, agent, changes, context);

    private static Task<IResult> ChangeAddressAsync(AddressChange change, string? preview,
        [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context)
    {
        AuditNote.Of(context).Set("address", change.CloseOld ? change.To : $"{change.From}, {change.To}", change.From);
        return SendAsync(new() { Action = ServiceAction.ChangeAddress, Address = change, Preview = preview == "true" },
            query, agent, changes, context);
    }

    public static async Task<IResult> SendAsync(
        ServiceRequest change, ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context)
    {
        var request = AgentQueues.Request(change with
        {
            Restricted = IsRestricted(context), Limit = LimitRules.Of(context), Reason = query.Reason,
            ExpectedTag = RequestValidation.ExpectedTag(context.Request),
        });
        var note = AuditNote.Of(context);
        note.IsDryRun = change.Preview;
        if (change.Address is null)
            note.Target = change.IsOfList() ? AuditTargets.AccessList(change.Id) : AuditTargets.Service(change.Id);
        if (change.Preview)
        {
            var reply = await agent.DryRunAsync(query.AppliedTo(request), context.RequestAborted);
            if (reply.Preview is not { } preview) return AgentQueues.ProblemOf(reply);
            // A frontend has the routes of all services on its port.
            if (LimitRules.Of(context) is not null) preview = preview with { Generated = "", Lines = [] };

            // The agent renders a restricted preview from masked services. The general mask would hide most lines.
            return TypedResults.Bytes(
                JsonSerializer.SerializeToUtf8Bytes(preview, ApiJson.Readable.ServicePreview), "application/json");
        }

        ChangeAudit.Describe(note, await FindCurrentAsync(change, agent, context),
            change.AccessList is { } list ? ServiceMasks.AsService(list) : change.Service);
        return await changes.SendAsync(context, request, query);
    }

    public static Task<ControlReply> ReadAsync(
        AgentQueues agent, HttpContext context, ServiceAction action = ServiceAction.List) => agent.ReadAsync(
        AgentQueues.Request(new ServiceRequest { Action = action, Restricted = IsRestricted(context) }),
        context.RequestAborted);

    private static async Task<ServiceDefinition?> FindCurrentAsync(
        ServiceRequest change, AgentQueues agent, HttpContext context)
    {
        if (change.Action is ServiceAction.Add or ServiceAction.AddAccess) return null;
        var reply = await ReadAsync(agent, context, change.IsOfList() ? ServiceAction.ListAccess : ServiceAction.List);
        var all = change.IsOfList() ? reply.AccessLists?.Select(static status => ServiceMasks.AsService(status.List))
            : reply.Services?.Select(static status => status.Service);
        return all?.FirstOrDefault(known => known.Id == change.Id);
    }

    private static bool IsRestricted(HttpContext context) => !Rights.Has(context.User, Right.Configure);
}
