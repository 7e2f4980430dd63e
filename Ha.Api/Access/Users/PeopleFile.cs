namespace Ha.Api.Access.Users;

/// <summary><c>people.json</c>: the users of release 0.1.0, of which releases up to 0.4.0 kept a copy.</summary>
/// <param name="People">The users, removed ones included.</param>
/// <param name="Asks">Without meaning, but present in every file.</param>
internal sealed record PeopleFile(ImmutableArray<PeopleEntry> People, bool Asks = false);

/// <summary>One user in <see cref="PeopleFile"/>.</summary>
/// <param name="Rights">Names of the permissions, separated by commas.</param>
/// <param name="Sha256">Hash of the token; empty for a removed user.</param>
/// <param name="TokenSince">When the token was created, microseconds since 1970.</param>
/// <param name="ChangedAt">Stamp of the last change.</param>
internal sealed record PeopleEntry(
    string Id, string Name, string Rights, string Sha256, long TokenSince, long ChangedAt)
{
    /// <summary>Its grants count as older than every revocation.</summary>
    public UserRecord ToRecord() => UserRecord.Create(Id, Name, [], Sha256, ChangedAt) with
    {
        TokenSince = TokenSince,
        Permissions = UserRecord.Each(right => Rights.Split(',').Contains(right.ToString())
            ? PermissionRecord.Never with { GrantedAt = 1 }
            : PermissionRecord.Never with { AbsentAt = ChangedAt }),
    };
}
