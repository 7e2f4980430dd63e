namespace Ha.Web.Model;

public static class AccountAppearance
{
    public static string Role(UserAccount account) =>
        Role(account.Role, account.Rights.Contains(Right.Fence)) + LimitDraft.Suffix(account.Limit);

    public static string Role(GroupRole group, bool fencing) =>
        Role(group.Role, fencing) + LimitDraft.Suffix(group.Limit is { Remove: null } limit ? limit : null);

    public static string Role(UserRole role, bool fencing) =>
        role == UserRole.Administrator && !fencing ? "Administrator without fencing" : role.ToString();

    public static string Meaning(UserRole role) => role switch
    {
        UserRole.Viewer => "A viewer sees the cluster without its secrets, and changes nothing.",
        UserRole.Operator => "An operator can also switch over, use standby and maintenance, and change services.",
        UserRole.Administrator =>
            "An administrator can also change the configuration and manage users. This equals root on every node.",
    };

    public static Appearance Of(UserAccount account) => account.Disabled
        ? new(Tone.Neutral, Shape.Ring, "Disabled", "The user cannot sign in.")
        : new(Tone.Good, Shape.Disc, "Active", "The user can sign in on every node.");

    public static Appearance OfTotp(UserAccount account) => account.HasTotp
        ? new(Tone.Good, Shape.Check, "On", "Signing in requires an authenticator code.")
        : new(Tone.Neutral, Shape.Ring, "Off", "Signing in requires only the password.");

    public static Appearance Of(Person token, DateTimeOffset now) => (token.ExpiresAt - now) switch
    {
        { Ticks: <= 0 } => new(Tone.Bad, Shape.Cross, "Expired", "No node accepts the token."),
        { TotalDays: < 3 } => new(Tone.Warning, Shape.Triangle, "Expiring", "The token expires within three days."),
        _ => new(Tone.Good, Shape.Disc, "Valid", "The token has not expired."),
    };
}
