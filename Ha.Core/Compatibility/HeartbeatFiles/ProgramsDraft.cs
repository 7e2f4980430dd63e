using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Collects the <c>respawn</c>, <c>failfast</c> and <c>env</c> directives of ha.cf.</summary>
internal sealed class ProgramsDraft(HostFacts host, PingDraft ping, ValueCheck check, FileFindings findings)
{
    private readonly List<ChildProgram> programs = [];
    private readonly List<string> variables = [];

    public ImmutableArray<ChildProgram> All => [.. programs];

    /// <summary>The variables so far, as NAME=VALUE.</summary>
    public ImmutableArray<string> Variables => [.. variables];

    /// <summary>Heartbeat's own executables are not added: they are built in, or cause a warning.</summary>
    public void Add(DirectiveValue value, bool isFailfast)
    {
        var words = ChildProgram.SplitCommandLine(value.Text);
        if (words.Length >= 2 && HeartbeatPrograms.IsIpfail(words[1]))
        {
            ping.TakeIpfail(value);
            return;
        }

        if (words.Length >= 2 && HeartbeatPrograms.Find(words[1]) is { } known)
        {
            check.WarnOnce(value.Line, value.Name, known.Problem, known.Advice);
            return;
        }

        var errors = findings.Errors;
        CheckProgram(value, words);
        if (findings.Errors > errors) return;
        if (words.Any(static word => word is "|" or "&" or "&&" or "||" or ";" or ">" or ">>" or "2>&1" or "<"
            || word.Contains("$(", StringComparison.Ordinal)))
        {
            findings.Warning(value.Line, value.Name,
                "the command is not run by a shell, so shell syntax is passed as literal arguments",
                "put the command in a shell script and specify the script instead");
        }

        programs.Add(new ChildProgram(words[0], words[1], words[2..], isFailfast));
        if (programs.Count == ChildProgram.MaxCount + 1)
            check.Error(value, $"more than {ChildProgram.MaxCount} programs are configured",
                "start them from a single script, or run them as systemd units");
    }

    /// <summary><c>env NAME=VALUE</c>.</summary>
    public void AddVariable(DirectiveValue value)
    {
        var name = value.Text.Split('=', 2)[0];
        if (!value.Text.Contains('=', StringComparison.Ordinal) || name.Length == 0
            || !name.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter == '_'))
        {
            check.Ignore(value, $"{Quote(value.Text)} is not a variable assignment",
                "use `env NAME=VALUE`, without spaces");
            return;
        }

        variables.RemoveAll(one => one.StartsWith(name + "=", StringComparison.Ordinal));
        variables.Add(value.Text);
    }

    private void CheckProgram(DirectiveValue value, ImmutableArray<string> words)
    {
        if (words.Length < 2)
        {
            check.Error(value, "a user and a command are required",
                $"use `{value.Name} USER /PATH/TO/PROGRAM ARGUMENTS`");
            return;
        }

        if (!host.UserExists(words[0]))
            check.Error(value, $"user {Quote(words[0])} does not exist on this node",
                "specify an existing user, or create the user (`adduser --system`)");
        if (!words[1].StartsWith('/'))
            check.Error(value, $"the command {Quote(words[1])} is not an absolute path",
                "use an absolute path");
        else if (!host.IsExecutableFile(words[1]))
            check.Error(value, $"the command {Quote(words[1])} is not an executable file",
                "correct the path, or make it executable (`chmod +x`)");
    }

    public void CheckApiAuth(DirectiveValue value)
    {
        var lists = value.Tokens().Skip(1).ToArray();
        if (lists.Length > 0 && lists.All(l => l.Length > 4 && l[..4] is "uid=" or "gid=")) return;
        check.Error(value, "no users or groups are specified",
            "use `apiauth CLIENT uid=USER,USER gid=GROUP`, or remove the line");
    }

    public void CheckAppHbd(DirectiveValue value)
    {
        if (check.Boolean(value) == true)
            check.WarnOnce(value.Line, value.Name, "ignored because apphbd is not supported",
                "use `use_apphbd off`, or remove the line");
    }
}
