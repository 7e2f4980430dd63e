using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>A service whose files are validated and loaded by the commands of its set.</summary>
internal sealed class CommandService(FileSetContent set, LocalServices host) : IFileService
{
    private const int KeptOutput = 16 * 1024;
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(50);

    private static readonly string[] SearchPath =
        ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

    private readonly FileSetDefinition definition = set.Definition;

    /// <summary>The executable that a command's first word names; null if there is none.</summary>
    public static string? FindProgram(string name) => (name.StartsWith('/') ? [name]
        : name.Contains('/') ? [] : SearchPath.Select(directory => Path.Join(directory, name)))
        .FirstOrDefault(File.Exists);

    public ImmutableArray<FileError> Validate() => Run(definition.Validate);

    public ImmutableArray<FileError> Load(Func<bool> write)
    {
        if (!write()) return [];
        // Many reload commands only send a signal, and succeed whatever the files contain.
        if (Validate() is { IsEmpty: false } errors) return errors;
        if (definition.Resource is not { } resource || host.Runs(resource)) return Run(definition.Reload);
        // Before its probe the service may run or not, so a failed reload says nothing.
        if (!host.IsProbed(resource)) _ = Run(definition.Reload);
        return [];
    }

    private ImmutableArray<FileError> Run(ImmutableArray<string> command)
    {
        if (command is not [var name, .. var arguments]) return [];
        if (FindProgram(name) is not { } program)
            return [new() { Node = host.Node, Message = $"{name} is not installed on this node; install it" }];
        var call = new ProgramCall(OperationKind.Start, CommandTimeout, static _ => { });
        var end = host.Programs.Run(
            call, program, arguments, host.Environment, arguments.FirstOrDefault(""), new OutputExcerpt(KeptOutput));
        if (end.Failure is { } failure) return [new() { Node = host.Node, Message = failure.Output }];
        if (end.Code == 0) return [];
        var output = ProgramOutput.Mask(end.Output, HaproxyFiles.Lines(set.Files.Select(static file => file.Path))
            .Append(string.Join(' ', [name, .. arguments.Except(SafeValues.Command(command))])));
        return ValidatorOutput.Parse(host.Node,
            [$"{program} exited with {end.Code}", .. output.Split('\n', StringSplitOptions.RemoveEmptyEntries)]);
    }
}
