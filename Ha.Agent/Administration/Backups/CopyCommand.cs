using Ha.Agent.Linux.Programs;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Backups;

/// <summary>Hands an encrypted archive to the operator's command, without a shell.</summary>
internal sealed class CopyCommand(ProgramRun programs, ImmutableArray<string> environment)
{
    public static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(15);

    private const int MaxOutput = 300;

    /// <summary>Whether the command's arguments name a copy of the archive on one of this node's disks.</summary>
    public static bool HasLocalCopy(string line, string archive) => CommandSyntax.Split(line).Skip(1)
        .Where(Path.IsPathRooted).SelectMany(word => (string[])[word, Path.Join(word, Path.GetFileName(archive))])
        .Any(path => File.Exists(path) && new FileInfo(path).Length == new FileInfo(archive).Length
            && new DriveInfo(path) is { DriveType: not DriveType.Network } drive
            && !drive.DriveFormat.StartsWith("fuse", StringComparison.Ordinal));

    /// <summary>Blocks until the command has ended.</summary>
    /// <exception cref="BackupException">It has failed.</exception>
    public void Run(string line, string archive)
    {
        var command = new ConfiguredCommand([.. CommandSyntax.Split(line)
            .Select(word => word.Replace(BackupCopy.Placeholder, archive, StringComparison.Ordinal))], User: null);
        if (command.FindProblem() is { } problem)
            throw new BackupException($"the copy command cannot run: {problem.Text}");

        var end = command.Run(programs, new(OperationKind.Probe, TimeLimit, static _ => { }), [.. environment], "");
        if (end is { Failure: null, Code: 0 }) return;
        // Tools repeat their attempts, and end with the cause.
        var output = OneLine.Of(end.Output.Trim());
        var outcome = end.Failure is null ? $"exited with {end.Code}"
            : end.Failure.Value.Outcome == OperationOutcome.TimedOut ? "timed out" : "did not run to its end";
        throw new BackupException(ProgramEnd.WithOutput($"the copy command {command.Path} {outcome}",
            output.Length > MaxOutput ? $"... {output[^MaxOutput..]}" : output));
    }
}
