using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.AdministrationOptions;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent user</c>: a client of the REST operations for users with passwords.</summary>
internal static class UserVerbs
{
    private const string Path = "accounts";

    public static Command Build()
    {
        var name = Required("NAME", "Name of the user");
        var (firstRole, role) = (Role(), Role());
        firstRole.Required = true;
        var fencing = Switch("--fencing", "Let an administrator fence nodes. Default: on");
        var enabled = Switch("--enabled", "Let the user sign in; off also ends the user's sessions");
        var password = Flag("--reset-password", "Read a new password from the terminal or standard input");
        var totp = Flag("--remove-totp", "Remove the user's authenticator");
        var limit = new LimitOptions();
        return Family("user", "Manage the users who sign in with a password",
        [
            Verb("list", "List the users", static (paths, line) => Print(line,
                new LocalApi(paths).Get(Path, HaJson.Default.PageUserAccount).Items,
                HaJson.Default.ImmutableArrayUserAccount, Table), AsJson),
            Verb("add", "Create a user, with a password from the terminal or standard input",
                (paths, line) => Add(new(paths), line), [name, firstRole, fencing, .. limit.OfAdd, AsJson]),
            SetVerb("Change a user", Set, name, [role, fencing, enabled, password, totp, .. limit.OfSet]),
            Verb("remove", "Delete a user, and end the user's sessions", (paths, line) =>
            {
                var api = new LocalApi(paths);
                var user = Find(api, line.GetRequiredValue(name));
                return Remove(api, $"{Path}/{user.Id}", $"the user {user.Name}");
            }, name),
        ]);

        int Add(LocalApi api, ParseResult line)
        {
            var user = new NewAccount
            {
                Name = line.GetRequiredValue(name), Role = Chosen<UserRole>(line, firstRole)!.Value,
                Fencing = IsOn(line, fencing), Limit = limit.Read(line), Password = ReadPassword(),
            };
            return Show(line, api.Send("POST", Path, JsonSerializer.Serialize(user, HaJson.Default.NewAccount)));
        }

        int Set(LocalApi api, ParseResult line)
        {
            var user = Find(api, line.GetRequiredValue(name));
            var settings = new AccountSettings
            {
                Role = Chosen<UserRole>(line, role) ?? user.Role, Fencing = IsOn(line, fencing) ?? user.Fencing,
                Disabled = !IsOn(line, enabled), Password = line.GetValue(password) ? ReadPassword() : null,
                Limit = limit.Read(line, user.Limit),
            };
            var path = $"{Path}/{user.Id}";
            var changed = api.Send("PUT", path, JsonSerializer.Serialize(settings, HaJson.Default.AccountSettings));
            return Show(line, line.GetValue(totp) ? api.Send("DELETE", $"{path}/totp") : changed);
        }
    }

    private static Option<string> Role() => Choice<string, UserRole>("--role", "ROLE", "Give the user this role");

    private static UserAccount Find(LocalApi api, string name) => api.Get(Path, HaJson.Default.PageUserAccount).Items
        .FirstOrDefault(user => user.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
        ?? throw Unknown("user", name);

    private static string ReadPassword()
    {
        var password = ReadSecret("New password: ");
        return Console.IsInputRedirected || ReadSecret("Repeat the password: ") == password ? password
            : throw UsageError("the passwords differ, so nothing was changed; run the command again");
    }

    private static int Show(ParseResult line, string response) => Print(line,
        JsonSerializer.Deserialize(response, HaJson.Default.UserAccount)!, HaJson.Default.UserAccount,
        static user => Table([user]));

    private static string Table(ImmutableArray<UserAccount> users) => users.IsEmpty
        ? "No user exists. Add the first with 'ha-agent user add NAME --role administrator'.\n"
        : new StringBuilder().AppendTable(["USER", "ROLE", "SIGN-IN", "LIMIT"], users.Select(static user => new[]
        {
            user.Name, ValueText.Of(user.Role) + (user.Fencing == false ? " without fencing" : ""),
            user.Disabled ? "disabled" : user.HasTotp ? "password and authenticator" : "password",
            user.Limit?.Describe() ?? "-",
        })).ToString();
}
