using Ha.Agent.Programs;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Respawn;

/// <summary>
/// Runs a program as another user without a shell. <c>setpriv</c> (util-linux, on every distribution) sets the groups
/// and the user, then executes the program.
/// </summary>
internal static class UserSwitch
{
    private const string Program = "/usr/bin/setpriv";
    private const string PasswordFile = "/etc/passwd";

    /// <summary>Path and arguments to start, and the variables that describe the user.</summary>
    /// <exception cref="IOException">The user does not exist, or another user could replace an executable that root
    /// runs.</exception>
    public static (string Path, IEnumerable<string> Arguments, IEnumerable<string> Variables) Of(
        ChildProgram program, string passwordFile = PasswordFile)
    {
        var entry = File.ReadLines(passwordFile).Select(static line => line.Split(':'))
            .FirstOrDefault(fields => fields.Length >= 7 && fields[0] == program.User)
            ?? throw new IOException($"{passwordFile} has no user {program.User}");
        string[] variables = [$"HOME={entry[5]}", $"USER={program.User}", $"LOGNAME={program.User}"];
        // Root needs no switch, and a small system may lack the program.
        if (entry[2] == "0")
        {
            return ProgramFile.CheckPermissions(program.Path) is { } foreign ? throw new IOException(foreign.Output)
                : (program.Path, program.Arguments, variables);
        }

        return (Program,
            [$"--reuid={entry[2]}", $"--regid={entry[3]}", "--init-groups", "--", program.Path, .. program.Arguments],
            variables);
    }
}
