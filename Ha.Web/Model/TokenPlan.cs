namespace Ha.Web.Model;

/// <summary>The actions on named API tokens, with their effects.</summary>
public static class TokenPlan
{
    /// <summary>The permissions that can be granted, each with its description.</summary>
    public static readonly ImmutableArray<(Right Right, string Name, string Meaning)> Rights =
    [
        (Right.Operate, "Operate", "Standby, switchover, maintenance and HAProxy backend servers"),
        (Right.Fence, "Fence", "Power nodes off through their fence devices"),
        (Right.Configure, "Configure", "Edit the cluster configuration and alerts; equivalent to root on every node"),
        (Right.Administer, "Administer", "Manage users and permissions, and read the audit log"),
    ];

    /// <summary>The lifetimes on offer, in days; 0 means no expiry.</summary>
    public static readonly ImmutableArray<(int Days, string Text)> Lifetimes =
        [(0, "never"), (1, "in 1 day"), (7, "in 7 days"), (30, "in 30 days"), (90, "in 90 days"), (365, "in 1 year")];

    private const string Path = "api/v1/users";

    /// <summary>A short list of a user's permissions.</summary>
    public static string TextOf(ImmutableArray<Right> rights) =>
        rights.All(right => right == Right.Read) ? "read-only"
            : string.Join(
                ", ", Rights.Where(one => rights.Contains(one.Right)).Select(one => one.Name.ToLowerInvariant()));

    public static CommandPlan Add(
        string name, ImmutableArray<Right> rights, DateTimeOffset? expiresAt, ServiceLimit? limit) => new(
        $"Create the token {name}?",
        "Create token",
        [
            $"Permissions: {TextOf(rights)}.", .. LimitDraft.Effects(limit),
            expiresAt is { } end ? $"It expires on {end.UtcDateTime:yyyy-MM-dd} (UTC)." : "It never expires.",
            "The token is shown once. It works on all nodes.",
        ],
        $"API token for {name}",
        (_, _) => ClusterCommand.AddUser(new() { Name = name, Rights = rights, ExpiresAt = expiresAt, Limit = limit }))
    {
        TakesReason = false, Secret = "token", Evidence = new(Path, "items", new { name }),
    };

    public static CommandPlan Change(Person user, ImmutableArray<Right> rights, ServiceLimit? limit) => new(
        $"Change the permissions of {user.Name}?",
        "Save",
        [$"Current: {TextOf(user.Rights)}.", $"New: {TextOf(rights)}.", .. LimitDraft.Effects(limit)],
        $"Permissions of {user.Name} updated.",
        (_, _) => ClusterCommand.ChangeUser(user.Id, new() { Name = user.Name, Rights = rights, Limit = limit }))
    {
        TakesReason = false,
        Evidence = new(Path, "items", new { user.Id, Rights = rights.Append(Right.Read).Distinct().Order() }),
    };

    public static CommandPlan Renew(Person user) => new(
        $"Rotate the token of {user.Name}?",
        "Rotate token",
        [
            "The old token is revoked immediately on all nodes, and its sessions end.",
            user.ExpiresAt is null ? "The new token never expires." : "The new token has the same lifetime.",
        ],
        $"New API token for {user.Name}",
        (_, _) => ClusterCommand.RenewToken(user.Id)) { TakesReason = false, Secret = "token" };

    public static CommandPlan Remove(Person user) => new(
        $"Delete the token {user.Name}?",
        "Delete",
        ["The token is revoked immediately on all nodes, and its sessions end.", "Audit log entries are kept."],
        $"Token {user.Name} deleted.",
        (_, _) => ClusterCommand.RemoveUser(user.Id)) { TakesReason = false };
}
