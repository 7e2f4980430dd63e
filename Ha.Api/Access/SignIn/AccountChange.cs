using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>
/// A change by <c>ha-api user</c>. Only the service writes the accounts, so the command leaves the change in a file for
/// it, and sends it to the other nodes as a message.
/// </summary>
/// <param name="Command">The command, for the audit log.</param>
internal sealed record AccountChange(string Command, AccountRecord Account)
{
    /// <summary>
    /// What differs, for the audit log; null from release 0.2.0. The service cannot find it by comparison, because a
    /// peer may replicate the change before the service reads the file.
    /// </summary>
    public List<AuditChange>? Changes { get; init; }

    /// <summary>The files of changes that the service has not applied yet, oldest first.</summary>
    public static IEnumerable<string> Pending(ApiOptions options) => Directory.Exists(options.OwnDirectory)
        ? Directory.GetFiles(options.OwnDirectory, "account-change-*.json").Order(StringComparer.Ordinal) : [];

    /// <exception cref="JsonException">The text is not a change.</exception>
    public static AccountChange Parse(string text) =>
        JsonSerializer.Deserialize(text, ApiJson.Shared.AccountChange) is { Account: not null } change
            ? change : throw new JsonException("The change contains no user.");

    public string FileIn(ApiOptions options) => options.OwnFile($"account-change-{Account.ChangedAt}.json");

    public string Serialize() => JsonSerializer.Serialize(this, ApiJson.Shared.AccountChange);
}
