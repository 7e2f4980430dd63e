using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Access.SignIn;

/// <summary><c>ha-api user</c>: root's way to manage users without signing in.</summary>
/// <param name="Action">One of <see cref="Actions"/>.</param>
/// <param name="Name">The user name; null for <c>list</c>.</param>
/// <param name="Role">The role for <c>add</c> and <c>set-role</c>.</param>
internal sealed record UserCommand(string Action, string? Name = null, UserRole? Role = null) : IAccessCommand
{
    private const string List = "list", Add = "add", SetRole = "set-role";
    private const string ResetPassword = "reset-password", RemoveTotp = "remove-totp";

    private static readonly string[] Actions = [List, Add, SetRole, ResetPassword, RemoveTotp];

    public string? UsageError => this switch
    {
        _ when !Actions.Contains(Action) => $"'user' requires one of these commands: {string.Join(", ", Actions)}.",
        { Action: List, Name: not null } => "'user list' takes no name.",
        { Action: not List, Name: null } => $"'user {Action}' requires a user name.",
        { Action: Add or SetRole, Role: null } => $"'user {Action}' requires --role viewer, operator or administrator.",
        { Action: not (Add or SetRole), Role: not null } => $"'user {Action}' takes no --role.",
        _ => null,
    };

    /// <param name="input">Standard input; null if it is a terminal.</param>
    /// <param name="output">Receives the list of users.</param>
    /// <param name="errors">Receives prompts and each node's result.</param>
    public Task<int> RunAsync(ApiOptions options, Stream? input, TextWriter output, TextWriter errors)
    {
        IEnumerable<AccountRecord> shown = [];
        return AccountChange.Channel.SubmitAsync(options, Prepare, ShowAsync, errors);

        (string, long)? Prepare()
        {
            var accounts = ReadAccounts(options);
            shown = accounts.Records.OrderBy(static other => other.Name, StringComparer.OrdinalIgnoreCase);
            if (Action == List) return null;

            var (edited, note) = (Edit(accounts, options, () => ReadPasswordHash(input, errors)), new AuditNote());
            AuditAccounts.Record(note, accounts.Records.FirstOrDefault(other => other.Id == edited.Id), edited);
            shown = [edited];
            var change = new AccountChange($"ha-api user {Action}", edited) { Changes = note.Changes };
            return (change.Serialize(), edited.ChangedAt);
        }

        async Task ShowAsync()
        {
            foreach (var account in shown) await output.WriteLineAsync(Describe(account));
        }
    }

    private static string Describe(AccountRecord account) => $"{account.Name}: {AuditNote.Word(account.Access.Role)}"
        + (account.Access.Role == UserRole.Administrator && !account.Access.Granted.Contains(Right.Fence)
            ? " without fencing" : "")
        + (account.Access.Limit is { } limit ? $" of {limit.Describe()}" : "")
        + (account.HasTotp ? ", authenticator" : "") + (account.Access.IsEnabled ? "" : ", disabled");

    private static Replica<AccountRecord> ReadAccounts(ApiOptions options)
    {
        var pending = AccountChange.Channel.ReadPending(options)
            .ConvertAll(static text => AccountChange.Parse(text).Account);
        return AccountStore.Union(AccountStore.ReadFile(options.OwnFile(AccountStore.FileName)), new([.. pending], []));
    }

    private AccountRecord Edit(Replica<AccountRecord> accounts, ApiOptions options, Func<string> passwordHash)
    {
        if (Action == Add)
        {
            var problem = !UserNames.IsValid(Name) ? $"The name is invalid. {UserNames.Rule}"
                : AccountStore.Conflict(Name!, accounts, new(options, NullLogger<UserStore>.Instance));
            return problem is not null ? throw new InvalidDataException(problem)
                : AccountRecord.Create(Name!.Trim(), passwordHash(), Role!.Value, fencing: true, Now());
        }

        var account = AccountStore.Named(accounts, Name!)
            ?? throw new InvalidDataException($"No user is named '{Name}'. Run 'ha-api user list'.");
        return Action switch
        {
            SetRole when Role != UserRole.Administrator && Administrators.CountIn(account) > 0
                && accounts.Records.Sum(Administrators.CountIn) == 1 => throw new InvalidDataException(
                $"No other user is an administrator, so '{Name}' keeps that role. Give it to another user first."),
            SetRole when LimitRules.Check(account.Access.Limit, null, Role!.Value) is { } error =>
                throw new InvalidDataException(error.Detail),
            ResetPassword => account.WithPassword(passwordHash(), isReset: true, Now()),
            RemoveTotp => account.WithTotp("", isReset: true, Now()),
            _ => account.WithRole(
                Role!.Value, fencing: true, account.Access.IsEnabled, $"root@{Environment.MachineName}", Now()),
        };

        static long Now() => DateTimeOffset.UtcNow.ToMicroseconds();
    }

    private static string ReadPasswordHash(Stream? input, TextWriter prompts) =>
        PasswordPrompt.Read(input, prompts) switch
        {
            null => throw new InvalidDataException("The passwords do not match."),
            var password when Passwords.IsValid(password) => Passwords.Hash(password),
            _ => throw new InvalidDataException($"The password is invalid. {Passwords.Rule}"),
        };
}
