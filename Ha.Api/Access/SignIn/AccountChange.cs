using Ha.Api.Access.Users;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>A change by <c>ha-api user</c>.</summary>
/// <param name="Command">The command, for the audit log.</param>
internal sealed record AccountChange(string Command, AccountRecord Account)
{
    public static readonly CommandChannel Channel = new(PeerTopics.AccountChange, PeerTopics.AccountChanged);

    /// <summary>
    /// What differs, for the audit log; null from release 0.2.0. The service cannot find it by comparison, because a
    /// peer may replicate the change before the service reads the file.
    /// </summary>
    public List<AuditChange>? Changes { get; init; }

    /// <exception cref="JsonException">The text is not a change.</exception>
    public static AccountChange Parse(string text) =>
        JsonSerializer.Deserialize(text, ApiJson.Shared.AccountChange) is { Account: not null } change
            ? change : throw new JsonException("The change contains no user.");

    public string Serialize() => JsonSerializer.Serialize(this, ApiJson.Shared.AccountChange);
}
