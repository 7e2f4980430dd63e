using System.Text.Json.Serialization;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>
/// The role of a user or group. Each level is a <see cref="PermissionRecord"/> and counts only with those below it, so
/// a demotion wins over every concurrent change.
/// </summary>
internal sealed record RoleRecord(
    PermissionRecord Enabled, PermissionRecord Operate, PermissionRecord Administer, PermissionRecord Fence)
{
    public static readonly RoleRecord None =
        new(PermissionRecord.Never, PermissionRecord.Never, PermissionRecord.Never, PermissionRecord.Never);

    [JsonIgnore]
    public bool IsEnabled => Enabled.IsHeld();

    [JsonIgnore]
    public UserRole Role => !Operate.IsHeld() ? UserRole.Viewer
        : Administer.IsHeld() && Limit is null ? UserRole.Administrator : UserRole.Operator;

    [JsonIgnore]
    public ServiceLimit? Limit => Operate.Limit();

    [JsonIgnore]
    public ImmutableArray<Right> Granted => RightsOf(Role, Fence.IsHeld());

    /// <summary>Whether an administrator may fence nodes; null for the other roles.</summary>
    [JsonIgnore]
    public bool? Fencing => Role == UserRole.Administrator ? Fence.IsHeld() : null;

    public static ImmutableArray<Right> RightsOf(UserRole role, bool fencing) => role switch
    {
        UserRole.Viewer => [Right.Read],
        UserRole.Operator => [Right.Read, Right.Operate],
        UserRole.Administrator => fencing ? Rights.All : Rights.All.Remove(Right.Fence),
    };

    public RoleRecord Set(UserRole role, bool fencing, bool enabled, string node, long stamp) => new(
        Enabled.Set(enabled, node, stamp), Operate.Set(role >= UserRole.Operator, node, stamp),
        Administer.Set(role == UserRole.Administrator, node, stamp),
        Fence.Set(role == UserRole.Administrator && fencing, node, stamp));

    public RoleRecord WithLimit(ServiceLimit? limit, string node, long stamp) =>
        this with { Operate = Operate.WithLimit(limit, node, stamp) };

    public RoleRecord Merge(RoleRecord other) => new(Enabled.Merge(other.Enabled), Operate.Merge(other.Operate),
        Administer.Merge(other.Administer), Fence.Merge(other.Fence));
}
