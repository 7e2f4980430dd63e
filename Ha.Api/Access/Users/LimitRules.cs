using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>How a request changes the <see cref="ServiceLimit"/> of a user, a token or a group.</summary>
internal static class LimitRules
{
    public const string OnlyOperate =
        "Only the roles viewer and operator, or the permissions read and operate, can be limited. Remove the limit "
        + "to grant more.";

    private const int MaxIdLength = 48;

    /// <summary>The limit of a request's caller; null if there is none.</summary>
    public static ServiceLimit? Of(HttpContext context) => context.Features.Get<ServiceLimit>();

    /// <summary>The other permissions reach every service, or could lift the limit.</summary>
    public static bool Permits(Right right) => right is Right.Read or Right.Operate;

    /// <summary>A request without a limit keeps the stored one, so that no client lifts it by not knowing it.</summary>
    public static ServiceLimit? After(ServiceLimit? stored, ServiceLimit? requested) => requested is null ? stored
        : requested.Remove == true ? null : ServiceLimit.Of(requested.Services, requested.Hosts);

    /// <param name="rights">The permissions after the request.</param>
    public static ProblemError? Check(ServiceLimit? stored, ServiceLimit? requested, IEnumerable<Right> rights) =>
        (requested is null ? null : CheckLists(requested))
        ?? (After(stored, requested) is null || rights.All(Permits) ? null : new("/limit", OnlyOperate));

    public static ProblemError? Check(ServiceLimit? stored, ServiceLimit? requested, UserRole role) =>
        Check(stored, requested, RoleRecord.RightsOf(role, fencing: false));

    private static ProblemError? CheckLists(ServiceLimit limit) => limit switch
    {
        { Services.Length: > ServiceLimit.MaxNames } or { Hosts.Length: > ServiceLimit.MaxNames } =>
            new("/limit", $"Must have at most {ServiceLimit.MaxNames} services and as many host names. Use a *."),
        { Services.IsEmpty: true, Hosts.IsEmpty: false } =>
            new("/limit/services", "Name the services that may have these host names."),
        { Remove: true, Services.IsEmpty: false } => new("/limit/remove", "Cannot be combined with services."),
        _ when !limit.Services.All(IsServicePattern) =>
            new("/limit/services", "Each must be the name of a service, or its beginning and a *, such as shop-*."),
        _ when !limit.Hosts.All(IsHostPattern) =>
            new("/limit/hosts", "Each must be a name such as shop.example.com or *.example.com, without a port."),
        _ => null,
    };

    private static bool IsServicePattern(string? text) => text is "*"
        || (text?.Length <= MaxIdLength && ServiceLimit.IsId(text is [.. var prefix, '*'] ? prefix : text));

    private static bool IsHostPattern(string? text) =>
        text is not null && HostPort.IsDnsName(text is ['*', '.', .. var domain] ? domain : text);
}
