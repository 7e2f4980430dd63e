namespace Ha.Web.Model;

/// <summary>The actions on users and on single sign-on, with their effects.</summary>
public static class AccountPlan
{
    public static CommandPlan Add(NewAccount user) => Plan($"Add user {user.Name}?", "Add user",
        [.. Describe(user.Role, user.Fencing == true, user.Limit), $"{user.Name} can sign in on every node."],
        $"User {user.Name} added.", ClusterCommand.AddAccount(user)) with
    {
        Evidence = new(ClusterCommand.AccountsPath, "items", new { user.Name, user.Role }),
    };

    public static CommandPlan SetRole(UserAccount user, UserRole role, bool fencing, ServiceLimit? limit) => Plan(
        $"Change the role of {user.Name}?", "Change role",
        [
            $"Current role: {AccountAppearance.Role(user)}.", .. Describe(role, fencing, limit),
            "It applies to open sessions.",
        ],
        $"Role of {user.Name} changed.",
        ClusterCommand.ChangeAccount(user.Id, new() { Role = role, Fencing = fencing, Limit = limit })) with
    {
        Evidence = new(ClusterCommand.AccountsPath, "items", new { user.Id, role }),
    };

    public static CommandPlan ToggleDisabled(UserAccount user)
    {
        var verb = user.Disabled ? "Enable" : "Disable";
        return Plan($"{verb} user {user.Name}?", verb,
            [user.Disabled ? $"{user.Name} can sign in again." : $"{SignedOut(user)} New sign-ins are rejected."],
            $"User {user.Name} {verb.ToLowerInvariant()}d.",
            ClusterCommand.ChangeAccount(user.Id, new AccountSettings
            {
                Role = user.Role, Fencing = user.Rights.Contains(Right.Fence), Disabled = !user.Disabled,
            }));
    }

    public static CommandPlan ResetPassword(UserAccount user, string password) => Plan(
        $"Reset the password of {user.Name}?", "Reset password", ["The old password stops working.", SignedOut(user)],
        $"Password of {user.Name} reset.",
        ClusterCommand.ResetPassword(user.Id, password));

    public static CommandPlan RemoveTotp(UserAccount user) => Plan(
        $"Remove the authenticator of {user.Name}?", "Remove authenticator",
        [$"{user.Name} can sign in with the password alone, and can then add another authenticator."],
        $"Authenticator of {user.Name} removed.", ClusterCommand.RemoveTotp(user.Id));

    public static CommandPlan Delete(UserAccount user) => Plan($"Delete user {user.Name}?", "Delete",
        [SignedOut(user), "Audit log entries are kept."], $"User {user.Name} deleted.",
        ClusterCommand.RemoveAccount(user.Id));

    public static CommandPlan SetProvider(SingleSignOnSettings settings, SingleSignOnSettings? current) => Plan(
        $"Use {settings.Issuer} for single sign-on?", "Save",
        [
            .. settings.Groups.Select(group =>
                $"Members of {group.Group}: {AccountAppearance.Role(group, settings.Fencing == true)}."),
            "The provider's other users are denied.",
            .. current is null ? (string[])[]
                : (current.Issuer, current.ClientId) == (settings.Issuer, settings.ClientId)
                    ? ["The roles apply to open sessions."] : ["The previous provider's users are signed out."],
        ],
        "Single sign-on saved.", ClusterCommand.SetProvider(settings)) with
    {
        Evidence = new(
            ClusterCommand.ProviderPath, "settings", new { settings.Issuer, settings.ClientId, settings.Groups }),
    };

    public static CommandPlan TestProvider(SingleSignOnSettings settings) => Plan("Test the provider?", "Test",
        [$"A node reads the metadata and keys of {settings.Issuer}.", "Only a sign-in tests the client secret."],
        "The provider is reachable.", ClusterCommand.TestProvider());

    public static CommandPlan RemoveProvider() => Plan("Turn single sign-on off?", "Turn off",
        ["The provider's users are signed out on every node.", "The settings and the client secret are deleted."],
        "Single sign-on is off.", ClusterCommand.RemoveProvider());

    private static string[] Describe(UserRole role, bool fencing, ServiceLimit? limit) =>
    [
        $"Role: {AccountAppearance.Role(role, fencing)}.",
        .. LimitDraft.Effects(limit).DefaultIfEmpty(AccountAppearance.Meaning(role)),
    ];

    private static string SignedOut(UserAccount user) => $"{user.Name} is signed out on every node.";

    private static CommandPlan Plan(
        string title, string confirm, ImmutableArray<string> effects, string done, ClusterCommand request) =>
        new(title, confirm, effects, done, (_, _) => request) { TakesReason = false };
}
