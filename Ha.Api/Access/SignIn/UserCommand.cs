using Ha.Api.Access.Audit;
using Ha.Api.Access.Tokens;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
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
internal sealed record UserCommand(string Action, string? Name = null, UserRole? Role = null)
{
    private const string List = "list", Add = "add", SetRole = "set-role";
    private const string ResetPassword = "reset-password", RemoveTotp = "remove-totp";
    private const int Done = 0, NothingChanged = 1, Incomplete = 3;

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
    public async Task<int> RunAsync(ApiOptions options, Stream? input, TextWriter output, TextWriter errors)
    {
        AccountChange change;
        try
        {
            var accounts = ReadAccounts(options);
            if (Action == List)
            {
                foreach (var account in accounts.Records.OrderBy(other => other.Name, StringComparer.OrdinalIgnoreCase))
                    await output.WriteLineAsync(Describe(account));
                return Done;
            }

            var (edited, note) = (Edit(accounts, options, () => ReadPasswordHash(input, errors)), new AuditNote());
            AuditAccounts.Record(note, accounts.Records.FirstOrDefault(other => other.Id == edited.Id), edited);
            change = new($"ha-api user {Action}", edited) { Changes = note.Changes };
            OwnerOnly.WriteFileForOwnerOf(
                Directory.Exists(options.OwnDirectory) ? options.OwnDirectory : options.StateDirectory,
                change.FileIn(options), Encoding.UTF8.GetBytes(change.Serialize()));
        }
        catch (Exception error) when (TokenFiles.IsFault(error) || error is JsonException)
        {
            await errors.WriteLineAsync($"ha-api: nothing was changed. {error.Message}"
                + (error is UnauthorizedAccessException ? " Run the command as root." : ""));
            return NothingChanged;
        }

        await output.WriteLineAsync(Describe(change.Account));
        return await RollOutAsync(change, options, errors);
    }

    private static string Describe(AccountRecord account) => $"{account.Name}: {AuditNote.Word(account.Access.Role)}"
        + (account.Access.Role == UserRole.Administrator && !account.Access.Granted.Contains(Right.Fence)
            ? " without fencing" : "")
        + (account.HasTotp ? ", authenticator" : "") + (account.Access.IsEnabled ? "" : ", disabled");

    private static Replica<AccountRecord> ReadAccounts(ApiOptions options)
    {
        // Unlike a test for existence, this fails without the permission to read.
        try
        {
            _ = Directory.GetFiles(options.OwnDirectory);
        }
        catch (DirectoryNotFoundException) when (Directory.Exists(options.StateDirectory))
        {
            // The service has not stored anything yet.
        }

        // Pending changes first: the service may move one into its own file meanwhile.
        List<AccountRecord> pending = [];
        foreach (var file in AccountChange.Pending(options))
        {
            try
            {
                pending.Add(AccountChange.Parse(File.ReadAllText(file)).Account);
            }
            catch (FileNotFoundException)
            {
                // It is in the service's file by now.
            }
        }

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

    private static async Task<int> RollOutAsync(AccountChange change, ApiOptions options, TextWriter report)
    {
        try
        {
            var nodes = await RenewalRollout.RunAsync(options, PeerTopics.AccountChange.Message(change.Serialize()),
                PeerTopics.AccountChanged, () => !File.Exists(change.FileIn(options)));
            foreach (var (node, confirmed) in nodes)
                await report.WriteLineAsync(
                    $"{node.Name}: {(confirmed ? "applied" : $"NOT CONFIRMED. {Cause(node)}")}");
            return nodes.TrueForAll(static node => node.Confirmed) ? Done : Incomplete;
        }
        catch (AgentUnavailableException error)
        {
            await report.WriteLineAsync("The change is stored on this node, but no node has confirmed it. "
                + $"{error.Message} The other nodes apply it once ha-agent and ha-api run on this node.");
            return Incomplete;
        }
    }

    private static string Cause(NodeSnapshot node) =>
        node.IsLocal ? "Its ha-api is stopped, uses another --state-dir or has a full disk."
        : !RenewalRollout.IsReachable(node) ? "The node is down or unreachable. It applies the change when it returns."
        : "Its ha-api is stopped or has a full disk. Correct that.";
}
