using Ha.Core.Configuration.Reading;

namespace Ha.Core.Compatibility.Keepalived;

/// <summary>Converts the commands of checks and notifications, and their users.</summary>
internal sealed class ScriptImport(KeepalivedHost host, Statement globals)
{
    private readonly string? defaultUser =
        Join(globals.Take("script_user", "the user of checks and hooks")?.Tokens[1..])
        ?? (host.HasScriptUser ? "keepalived_script" : null);

    /// <param name="names">A user and optionally a group; empty or null for the default.</param>
    public string? User(ImmutableArray<string>? names) =>
        (Join(names) ?? defaultUser) is not ("root" or "root:root") and var user ? user : null;

    /// <summary>Reads <c>KEYWORD COMMAND [USER [GROUP]]</c>.</summary>
    public (string Command, string? User)? Notification(Statement line)
    {
        if (Command(line) is not { } command) return null;
        if (line.Tokens.Length <= 2) return (command, User(null));
        if (Join(line.Tokens[2..]) is null)
        {
            line.Invalid("keepalived takes the words after the command for a user; put the command in double quotes");
            return null;
        }

        line.Translated($"a hook that runs as the user {line.Tokens[2]}");
        return (command, User(line.Tokens[2..]));
    }

    /// <summary>The parameters of an <c>exec</c> check; null if the block has no valid command.</summary>
    public ImmutableSortedDictionary<string, string>? Check(Statement block, string keyword)
    {
        var user = User(block.Take("user", "the parameter user")?.Tokens[1..]);
        if (block.Take(keyword, "the command of the check") is not { } line || Command(line) is not { } command)
        {
            block.Invalid($"it has no valid {keyword}");
            return null;
        }

        if (line.Tokens.Length > 2)
            line.Warn(ImportWarningKind.Ineffective, "keepalived drops the arguments of a command without quotes");
        return NodeImport.Parameters((CheckParameters.Command, command), (CheckParameters.User, user));
    }

    private static string? Join(ImmutableArray<string>? names) =>
        string.Join(':', names ?? []) is [not '-', ..] user && Texts.User.IsGood(user) ? user : null;

    private static bool StopsKeepalived(string script) => script.Split('\n')
        .Where(static line => !line.TrimStart().StartsWith('#')).SelectMany(static line => line.Split(';', '&'))
        .Select(static command => command.Split([.. " \t\r/'\"`()"], StringSplitOptions.RemoveEmptyEntries))
        .Any(static tokens => tokens is not ["echo" or "logger" or "printf", ..] && !tokens.Contains("-0")
            && tokens.Any(static token => token is "stop" or "restart" or "kill" or "pkill" or "killall")
            && (tokens.Any(static token => token is "keepalived.service" or "keepalived.pid")
                || tokens[^1] == "keepalived" || tokens.Zip(tokens[1..]).Any(static pair =>
                    pair is ("stop" or "restart" or "pkill" or "killall" or "-9" or "grep", "keepalived")
                        or ("keepalived", "stop" or "restart"))));

    private string? Command(Statement line)
    {
        if (line.Text()?.Replace('\t', ' ').Trim() is not { } command) return null;
        var tokens = CommandSyntax.Split(command, out var needsShell);
        if (command is ['\u201C' or '\u201D' or '\u2018', ..] || tokens is not [{ Length: > 0 } executable, ..])
        {
            line.Invalid("the command needs a pair of straight double quotes; keepalived does not run it either");
            return null;
        }

        var script = host.ReadScript(executable);
        var wrapped = executable.EndsWith("sh", StringComparison.Ordinal) && tokens is [_, ['/', ..] argument, ..]
            ? host.ReadScript(argument) : null;
        if (StopsKeepalived($"{command}\n{script}\n{wrapped}"))
        {
            line.Warn(ImportWarningKind.StopsKeepalived, $"{executable} stops keepalived to force a failover, which "
                + "moves nothing here. Use a tracked script without a weight that exits with 1 instead");
        }
        else if (script is null && executable[0] == '/')
        {
            line.Translated("a command; its file is not on this machine, so verify that it does not stop keepalived");
        }

        if (needsShell || executable is "[[" or "exit")
        {
            line.Warn(ImportWarningKind.Approximated,
                "bash runs this command here; keepalived 2 passes its shell operators as plain arguments");
            return CommandSyntax.Join("/bin/bash", "-c", command);
        }

        // keepalived runs in the root directory, and passes a script without an interpreter line to the shell.
        if (executable.IndexOf('/', StringComparison.Ordinal) > 0)
            return CommandSyntax.Join(["/" + executable, .. tokens[1..]]);
        return script is null or ['#', '!', ..] or ['\u007F', ..] ? command : $"/bin/sh {command}";
    }
}
