using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// Runs a program as another user without a shell. <c>setpriv</c> (util-linux, on every distribution) sets the groups
/// and the user, then executes the program.
/// </summary>
internal static class UserSwitch
{
    private const string Program = "/usr/bin/setpriv";

    /// <param name="user">A name, or <c>USER:GROUP</c>.</param>
    /// <exception cref="IOException">The user does not exist, or another user could replace an executable that root
    /// runs.</exception>
    public static (string[] Command, string[] Environment) Of(
        string user, string[] command, IEnumerable<string> environment)
    {
        var names = user.Split(':');
        var (id, primary, home) = Accounts.FindLogin(names[0])
            ?? throw new IOException($"this node has no user {names[0]}");
        var group = names is [_, var named]
            ? Accounts.GroupId(named) ?? throw new IOException($"this node has no group {named}") : primary;
        if (id == 0 && ProgramFile.CheckPermissions(command[0]) is { } foreign) throw new IOException(foreign.Output);
        string[] own = [$"HOME={home}", $"USER={names[0]}", $"LOGNAME={names[0]}"];
        // Root needs no switch, and a small system may lack the program.
        return ((id, group) == (0, 0) ? command
            : [Program, $"--reuid={id}", $"--regid={group}", "--init-groups", "--", .. command],
            [.. own.UnionBy(environment, static variable => variable.Split('=')[0])]);
    }
}
