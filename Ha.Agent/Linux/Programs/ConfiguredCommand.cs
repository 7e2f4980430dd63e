using Ha.Agent.Linux.Interop;
using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Programs;

/// <summary>The command of a health check or a hook, and the user that runs it.</summary>
/// <param name="User">Null for the agent's own.</param>
internal sealed record ConfiguredCommand(ImmutableArray<string> Tokens, string? User)
{
    /// <summary>The executable. A plain name is searched in the scripts' <c>PATH</c>.</summary>
    public string Path => Tokens[0].Contains('/', StringComparison.Ordinal) ? Tokens[0]
        : ScriptEnvironment.SearchPath.Split(':').Select(directory => $"{directory}/{Tokens[0]}")
            .FirstOrDefault(File.Exists, $"/usr/bin/{Tokens[0]}");

    public static ConfiguredCommand Of(CheckDefinition check) => new(
        check.Parameters.TryGetValue(CheckParameters.Command, out var line) ? CommandSyntax.Split(line)
            : [check.Parameter(CheckParameters.Path), .. check.Arguments],
        check.Parameters.GetValueOrDefault(CheckParameters.User));

    /// <summary>The commands that a node runs, each with its owner's id and its place in the configuration.</summary>
    /// <param name="node">Null for any node.</param>
    public static IEnumerable<(string Id, string Pointer, ConfiguredCommand Command)> In(
        ActiveConfiguration active, string? node)
    {
        bool Applies(ImmutableArray<string> nodes) => node is null || nodes.IsEmpty || nodes.Contains(node);
        foreach (var (index, check) in active.Checks.Index())
        {
            var name = check.Parameters.ContainsKey(CheckParameters.Path) ? CheckParameters.Path
                : CheckParameters.Command;
            if (check.Kind == CheckKind.Exec && Applies(check.Nodes))
                yield return (check.Id, $"/checks/{index}/parameters/{name}", Of(check));
        }

        foreach (var (index, hook) in active.RoleHooks.Index().Where(entry => Applies(entry.Item.Nodes)))
            yield return (hook.Id, $"/roleHooks/{index}/command", new(CommandSyntax.Split(hook.Command), hook.User));
        foreach (var (index, service) in active.VirtualServers.Index().Where(entry => Applies(entry.Item.Nodes)))
        {
            var checks = service.Servers.SelectMany(server => RealServerChecks.Of(service, server))
                .Where(static check => check.Kind == CheckKind.Exec).Select(Of);
            var hooks = service.Servers.SelectMany(static server => server.Hooks).Concat(service.Hooks)
                .Select(static hook => new ConfiguredCommand(CommandSyntax.Split(hook.Command), hook.User));
            foreach (var command in checks.Concat(hooks).Append(new(["ipvsadm"], null))
                .DistinctBy(static other => other.Tokens[0]))
                yield return (service.Id, $"/virtualServers/{index}", command);
        }
    }

    /// <summary>Why the command would fail on this node, without running it; null if nothing is known.</summary>
    public Diagnosis? FindProblem()
    {
        var path = Path;
        if (!File.Exists(path))
        {
            return new($"{path} does not exist on this node", path.Contains(' ', StringComparison.Ordinal)
                ? "put only the executable in `path`, and each argument in `arguments`; or use `command`"
                : "install it, or correct the path");
        }

        var id = User is null ? 0 : Accounts.FindLogin(User.Split(':')[0])?.Id;
        if (id is null || (User?.Split(':') is [_, var group] && Accounts.GroupId(group) is null))
            return new($"the account {User} does not exist on this node", "create it, or correct `user`");
        if (id == 0 && ForeignWriter.On(path) is { } writer)
            return new($"{path} will not run, because {writer.Why}", writer.Command);
        return Libc.Access(path, Libc.Executable) == 0 ? null : ProgramFile.NotExecutable(path);
    }

    /// <exception cref="IOException">The user does not exist.</exception>
    public ProgramEnd Run(
        ProgramRun programs, ProgramCall call, string[] environment, string verb, OutputExcerpt? output = null)
    {
        string[] command = [Path, .. Tokens[1..]];
        if (User is not null) (command, environment) = UserSwitch.Of(User, command, environment);
        return programs.Run(call, command[0], command[1..], environment, verb, output);
    }
}
