using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>The users with passwords.</summary>
internal sealed class AccountStore(ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<AccountStore> log)
    : StoredReplica<AccountRecord>(PeerTopics.Accounts, options.OwnFile(FileName), agent, clock, log)
{
    public const string FileName = "accounts.json";
    public const int MaxAccounts = 200;

    public static AccountRecord? Named(Replica<AccountRecord> accounts, string name) => accounts.Records
        .FirstOrDefault(account => account.Name.Equals(name.Trim(), StringComparison.OrdinalIgnoreCase));

    /// <summary>Why no user with this name can be added; null if one can.</summary>
    public static string? Conflict(string name, Replica<AccountRecord> accounts, UserStore tokens) =>
        accounts.Records.Length >= MaxAccounts ? $"The limit of {MaxAccounts} users is reached. Delete a user first."
        : UserNames.Conflict(name, accounts.Records.Select(static account => account.Name)
            .Concat(tokens.Users.Select(static token => token.Name)));

    /// <summary>A user who is put by name. It is not stored yet.</summary>
    public AccountRecord NewByName(string name, string passwordHash, UserRole role, bool fencing) =>
        AccountRecord.Create(name.Trim(), passwordHash, role, fencing, Now) with
        {
            // Copies merge field by field, so one must neither gain another's role nor remove its authenticator.
            Id = NamedIds.Of("a-", $"{role} {fencing} {name.Trim()}", 16,
                All.Records.Select(static account => account.Id).Concat(All.Removed)),
            Totp = new("", 0, 0),
        };

    // Of users with the same name, the one that was created first keeps it.
    protected override Replica<AccountRecord> Resolve(Replica<AccountRecord> merged)
    {
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        return merged with
        {
            Records =
            [
                .. merged.Records.OrderBy(static account => account.CreatedAt)
                    .Select(account => names.Add(account.Name)
                        ? account : account with { Name = UserNames.MakeUnique(account.Name, account.Id) })
                    .OrderBy(static account => account.Id, StringComparer.Ordinal),
            ],
        };
    }
}
