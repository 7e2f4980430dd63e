using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

internal static class AuditTargets
{
    public static AuditTarget User(string? name, string? id) => new("user", name, id);

    public static AuditTarget Receiver(string? host, string? id) => new("receiver", host, id);

    public static AuditTarget Configuration(string? version) => new("configuration", version);

    public static AuditTarget Server(string backend, string server, string? resource) =>
        new("server", $"{backend}/{server}", resource);

    public static AuditTarget Resource(string? id) => new("resource", id);

    public static AuditTarget Group(string id) => new("group", id);

    public static AuditTarget Node(string? name) => new("node", name);

    public static AuditTarget Service(string? id) => new("service", id);

    public static AuditTarget AccessList(string? id) => new("accessList", id);

    public static AuditTarget File(string? path, string? set) =>
        path is null ? new("files", set) : new("file", path, set);

    public static AuditTarget Cluster(ClusterSnapshot? cluster) => new("cluster", cluster?.Cluster);

    /// <summary>The first segment of the route after <c>/api/v1</c>.</summary>
    public static string? CollectionOf(HttpContext context) => SegmentOf(context, 3);

    /// <summary>The target as far as the route names it. A denied request never reaches its endpoint.</summary>
    public static AuditTarget OfRoute(HttpContext context)
    {
        var cluster = context.RequestServices.GetRequiredService<AgentClient>().State.Snapshot;
        var id = Value("id");
        return CollectionOf(context) switch
        {
            "users" => User(context.RequestServices.GetRequiredService<UserStore>().All.Records
                .FirstOrDefault(user => user.Id == id)?.Name, id),
            "accounts" => User(context.RequestServices.GetRequiredService<AccountStore>().Find(id ?? "")?.Name, id),
            "sign-outs" or "account" => User(context.User.Identity?.Name, null),
            "single-sign-on" => new("setting", "single-sign-on"),
            "webhooks" => context.RequestServices.GetRequiredService<ReceiverLookup>()(context, id),
            "configuration" => Configuration(cluster?.ConfigurationVersion),
            "alert-settings" => new("setting", SegmentOf(context, 4)),
            "files" => File(context.Request.Query["path"], context.Request.Query["set"]),
            "services" => Service(id),
            "incidents" => new("incident", id),
            "access-lists" => AccessList(id),
            "certificates" => new("certificate", Value("name")),
            "dashboard-certificate" => new("setting", "dashboard-certificate"),
            "nodes" => Node(Value("name")),
            "groups" when id is not null => Group(PathId.Decode(id)),
            "haproxy" when (Value("backend"), Value("server")) is ({ } backend, { } server) =>
                Server(backend, server, null),
            "haproxy" => Node(cluster?.Node),
            _ => Cluster(cluster),
        };

        string? Value(string name) => context.GetRouteValue(name) as string;
    }

    private static string? SegmentOf(HttpContext context, int index) =>
        (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText?.Split('/').ElementAtOrDefault(index);
}

/// <summary>Names the receiver with an id. The webhooks, which own the receivers, supply it.</summary>
internal delegate AuditTarget ReceiverLookup(HttpContext context, string? id);
