using Ha.Api.Access.Networks;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Tokens;
using Ha.Core.Contracts;

namespace Ha.Api;

/// <summary>The command line: what to do, and settings that override files and environment.</summary>
internal sealed record CommandLine(Verb Verb, ImmutableDictionary<string, string?> Settings, string Error)
{
    public const string Usage = """
        ha-api - serve the REST API, live updates, metrics and webhooks of an HaAppliance node

        Usage:
          ha-api [OPTIONS]                     Run the API server
          ha-api token --new [OPTIONS]         Replace the API token on all nodes and print it
          ha-api token --new --scope fencing   Replace the fencing token on all nodes and print it
          ha-api user add NAME --role ROLE     Create a user who signs in with a password
          ha-api user reset-password NAME      Set a user's password and end the user's sessions
          ha-api user remove-totp NAME         Remove a user's authenticator
          ha-api user set-role NAME --role R   Change a user's role
          ha-api user list                     List the users
          ha-api network add NETWORK...        Admit public networks or addresses to the dashboard and the API
          ha-api network remove NETWORK...     Stop admitting them
          ha-api network list                  List them. Private networks and the nodes' own are always admitted

        Options:
          --role ROLE           viewer, operator or administrator
          --urls URL[;URL]      Listen on these URLs. HTTPS uses a self-signed certificate that is created
                                at the first start. Default: https://*:8443
          --runtime-dir DIR     Find the agent's socket in DIR. Default: /run/ha-appliance
          --state-dir DIR       Store tokens, the certificate and databases in DIR. Default: /var/lib/ha-appliance
          --token-file FILE     Read the API token from FILE (mode 0600), so that nodes can share one token
          --Section:Key=VALUE   Override a setting of appsettings.json

        'user' reads passwords from the terminal, or as one line from standard input.
        'token', 'user' and 'network' use the settings of the installed service, if there is one. Their exit codes are:
          0   All nodes have applied the change
          1   Nothing changed
          3   The change is stored, but a node has not confirmed it
        """;

    private static readonly ImmutableDictionary<string, string> Switches = ImmutableDictionary.CreateRange(
        StringComparer.Ordinal,
        [
            KeyValuePair.Create("--urls", "urls"),
            KeyValuePair.Create("--runtime-dir", "Api:RuntimeDirectory"),
            KeyValuePair.Create("--state-dir", "Api:StateDirectory"),
            KeyValuePair.Create("--token-file", "Api:TokenFile"),
        ]);

    /// <summary>The arguments of <see cref="Verb.Access"/>.</summary>
    public IAccessCommand? Access { get; init; }

    public static CommandLine Parse(IReadOnlyList<string> args)
    {
        var verb = Verb.Serve;
        UserCommand? user = null;
        NetworkCommand? network = null;
        var settings = ImmutableDictionary.CreateBuilder<string, string?>(StringComparer.OrdinalIgnoreCase);
        for (var i = 0; i < args.Count; i++)
        {
            var (name, value) = Split(args[i]);
            if (name is "--help" or "-h") return new(Verb.Help, ImmutableDictionary<string, string?>.Empty, "");
            if (value is null && Switches.ContainsKey(name) && args.ElementAtOrDefault(i + 1) is ['-', _, ..] option)
                return Wrong($"{name} requires a value, but the option {Split(option).Name} follows it.");
            if (name == "token" && i == 0) verb = Verb.NewToken;
            else if (name == "user" && i == 0) (verb, user) = (Verb.Access, new(""));
            else if (name == "network" && i == 0) (verb, network) = (Verb.Access, new([]));
            else if (network is not null && !name.StartsWith('-')) network = new(network.Words.Add(args[i]));
            else if (user is not null && !name.StartsWith('-'))
            {
                // Not quoted, because it may be a password.
                if (user.Name is not null) return Wrong("Too many arguments. A password is never an argument.");
                user = user.Action.Length == 0 ? user with { Action = args[i] } : user with { Name = args[i] };
            }
            else if (user is not null && name == "--role")
            {
                if (RoleOf(value ?? Next(args, ref i)) is not { } role)
                    return Wrong("Unknown role. The values of --role are viewer, operator and administrator.");
                user = user with { Role = role };
            }
            else if (name == "--new" && verb is Verb.NewToken or Verb.NewFencingToken && value is null) continue;
            else if (name == "--scope" && verb == Verb.NewToken)
            {
                if ((value ?? Next(args, ref i)) != TokenScope.Fencing.Name)
                    return Wrong("Unknown scope. The only value of --scope is 'fencing'.");
                verb = Verb.NewFencingToken;
            }
            else if (Switches.TryGetValue(name, out var key) && (value ??= Next(args, ref i)) is not null)
                settings[key] = value;
            else if (Switches.ContainsKey(name)) return Wrong($"{name} requires a value.");
            else if (name.StartsWith("--", StringComparison.Ordinal) && name.Contains(':') && value is not null)
                settings[name[2..]] = value;
            else return Wrong($"Unknown argument '{args[i]}'. Run 'ha-api --help' for usage.");
        }
        if (verb is Verb.NewToken or Verb.NewFencingToken && !args.Contains("--new"))
            return Wrong("'token' requires --new.");
        var command = (IAccessCommand?)user ?? network;
        return command?.UsageError is { } error ? Wrong(error)
            : new(verb, settings.ToImmutable(), "") { Access = command };
    }

    private static UserRole? RoleOf(string? word) => Enum.GetValues<UserRole>().Cast<UserRole?>()
        .FirstOrDefault(role => string.Equals(role.ToString(), word, StringComparison.OrdinalIgnoreCase));

    private static (string Name, string? Value) Split(string argument) =>
        argument.IndexOf('=') is var at and > 0 ? (argument[..at], argument[(at + 1)..]) : (argument, null);

    private static string? Next(IReadOnlyList<string> args, ref int i) => i + 1 < args.Count ? args[++i] : null;

    private static CommandLine Wrong(string error) =>
        new(Verb.Wrong, ImmutableDictionary<string, string?>.Empty, error);
}

internal enum Verb
{
    Serve,
    NewToken,
    NewFencingToken,
    Access,
    Help,
    Wrong,
}
