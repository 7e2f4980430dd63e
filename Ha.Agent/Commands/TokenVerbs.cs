using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.AdministrationOptions;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent token</c>: a client of the REST operations for named API tokens.</summary>
internal static class TokenVerbs
{
    private const string Path = "users";

    public static Command Build()
    {
        var name = Required("NAME", "Name of the token");
        var allow = Choice<string[], Right>(
            "--allow", "PERMISSION", "Grant exactly these permissions, besides read; repeatable");
        var expires = Valued<TimeSpan?>("--expires", "TIME", "Expire after this time, such as 90d. Default: never");
        expires.CustomParser = For.CustomParser;
        var renew = Flag("--renew", "Revoke the token, and print a new one with the same lifetime");
        var fencing = Flag("--fencing", "Create or replace the fencing token instead");
        var limit = new LimitOptions();
        return Family("token", "Manage the API tokens of scripts and monitoring",
        [
            Verb("list", "List the tokens, without their values", static (paths, line) => Print(line,
                new LocalApi(paths).Get(Path, HaJson.Default.PagePerson).Items, HaJson.Default.ImmutableArrayPerson,
                Table), AsJson),
            Verb("add", "Create a token, and print it once", (paths, line) => Show(line, Send(new(paths), "POST", Path,
                new()
                {
                    Name = line.GetRequiredValue(name), Rights = Allowed(line), Limit = limit.Read(line),
                    ExpiresAt = DateTimeOffset.UtcNow + line.GetValue(expires),
                })), [name, allow, expires, .. limit.OfAdd, AsJson]),
            SetVerb("Change or renew a token", Set, name, [allow, renew, .. limit.OfSet]),
            Verb("remove", "Revoke a token on every node", (paths, line) =>
            {
                var api = new LocalApi(paths);
                var token = Find(api, line.GetRequiredValue(name));
                return Remove(api, $"{Path}/{token.Id}", $"the token {token.Name}");
            }, name),
            Verb("replace", "Replace the cluster's own API token on every node, and print it",
                (paths, line) => line.GetValue(fencing) ? ApiProgram.Run(paths, "token", "--new", "--scope", "fencing")
                    : ApiProgram.Run(paths, "token", "--new"), fencing),
        ]);

        int Set(LocalApi api, ParseResult line)
        {
            var token = Find(api, line.GetRequiredValue(name));
            var path = $"{Path}/{token.Id}";
            var changed = Send(api, "PUT", path, new()
            {
                Name = token.Name, Rights = Allowed(line) ?? token.Rights, Limit = limit.Read(line, token.Limit),
            });
            return Show(line, line.GetValue(renew) ? api.Send("POST", $"{path}/token") : changed);
        }

        ImmutableArray<Right>? Allowed(ParseResult line) => line.GetValue(allow) is [_, ..] words
            ? [.. words.Select(static word => Enum.Parse<Right>(word, ignoreCase: true))] : null;
    }

    private static string Send(LocalApi api, string method, string path, PersonSettings settings) =>
        api.Send(method, path, JsonSerializer.Serialize(settings, HaJson.Default.PersonSettings));

    private static Person Find(LocalApi api, string name) => api.Get(Path, HaJson.Default.PagePerson).Items
        .FirstOrDefault(token => token.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
        ?? throw Unknown("token", name);

    // A new token is alone on standard output, so that a script can redirect it.
    private static int Show(ParseResult line, string response)
    {
        var token = JsonSerializer.Deserialize(response, HaJson.Default.Person)!;
        if (token.Token is not null) Console.Error.WriteLine($"Store the token of {token.Name}. It is shown only now.");
        return Print(line, token, HaJson.Default.Person,
            static shown => shown.Token is { } value ? $"{value}\n" : Table([shown]));
    }

    private static string Table(ImmutableArray<Person> tokens) => tokens.IsEmpty
        ? "No named token exists. Add one with 'ha-agent token add NAME'.\n"
        : new StringBuilder().AppendTable(["TOKEN", "PERMISSIONS", "EXPIRES", "LIMIT"], tokens.Select(token => new[]
        {
            token.Name, string.Join(' ', token.Rights.Select(ValueText.Of)),
            token.ExpiresAt?.ToLocalTime().ToString("yyyy-MM-dd HH:mm") ?? "never", token.Limit?.Describe() ?? "-",
        })).ToString();
}
