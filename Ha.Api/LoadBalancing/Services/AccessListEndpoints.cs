using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using static Ha.Api.LoadBalancing.Services.ServiceEndpoints;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>The access lists that services share.</summary>
internal static class AccessListEndpoints
{
    public static void MapAccessLists(this RouteGroupBuilder api)
    {
        var lists = api.MapGroup("/access-lists").WithTags("Services").NeedForChanges(Right.Configure);
        lists.MapGet("", ListAsync).WithName("listAccessLists").WithSummary("List access lists")
            .WithDescription(
                "Returns each list with the services that use it. Without the permission 'configure', password " +
                "hashes are masked as ***.")
            .Produces<Page<AccessListStatus>>();
        lists.MapPost("", AddAsync).WithName("createAccessList").WithSummary("Create an access list")
            .WithDescription("A service or a path rule uses it by naming it in 'accessList'.")
            .ChangesServices().WithMetadata(Limit);
        lists.MapGet("/{id}", GetAsync).WithName("getAccessList").WithSummary("Get an access list")
            .WithDescription("Returns one item of listAccessLists, with its 'tag' as the ETag.")
            .Produces<AccessListStatus>();
        lists.MapPut("/{id}", PutAsync).WithName("putAccessList").WithSummary("Create or replace an access list")
            .WithMetadata(new AcceptsResponse(typeof(AccessListStatus), "list"))
            .WithDescription("The change applies to all services that use the list; *** keeps a stored hash.")
            .ChangesServices().WithMetadata(Limit, IfMatch);
        lists.MapDelete("/{id}", RemoveAsync).WithName("deleteAccessList").WithSummary("Delete an access list")
            .WithDescription("Removes the list from all nodes. Returns 409 while it is in use.")
            .ChangesServices().WithMetadata(IfMatch);
    }

    private static async Task<IResult> ListAsync(AgentQueues agent, HttpContext context)
    {
        var reply = await ReadAsync(agent, context, ServiceAction.ListAccess);
        return reply.ToPage(reply.AccessLists);
    }

    private static async Task<IResult> GetAsync(string id, AgentQueues agent, HttpContext context)
    {
        var reply = await ReadAsync(agent, context, ServiceAction.ListAccess);
        if (reply.AccessLists is not { } lists) return AgentQueues.ProblemOf(reply);
        if (lists.FirstOrDefault(status => status.List.Id == id) is not { } found)
        {
            return new ProblemResult(ProblemType.NotFound,
                $"Access list '{id}' does not exist.");
        }

        context.Response.Headers.ETag = $"\"{found.Tag}\"";
        return TypedResults.Ok(found);
    }

    private static Task<IResult> AddAsync(AccessList list, string? preview,
        [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context) =>
        SendAsync(Request(ServiceAction.AddAccess, list.Id, list, preview), query, agent, changes, context);

    private static async Task<IResult> PutAsync(string id, AccessList list, string? preview,
        [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context) =>
        list.Id != id ? OtherId
            : await SendAsync(Request(ServiceAction.PutAccess, id, list, preview), query, agent, changes, context);

    private static Task<IResult> RemoveAsync(string id, string? preview,
        [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context) =>
        SendAsync(Request(ServiceAction.RemoveAccess, id, null, preview), query, agent, changes, context);

    private static ServiceRequest Request(ServiceAction action, string id, AccessList? list, string? preview) =>
        new() { Action = action, Id = id, AccessList = list, Preview = preview == "true" };
}
