using Ha.Agent.Linux.Interop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Programs;

/// <summary>Decides whether the agent, which runs as root, may run an executable from the configuration.</summary>
internal static class ProgramFile
{
    /// <summary>The result of an operation whose executable is rejected; null if it may be run.</summary>
    public static OperationResult? Check(string path) => Diagnose(path)?.ToResult();

    /// <summary>As <see cref="Check"/>, but checks only the ownership and write permissions.</summary>
    public static OperationResult? CheckPermissions(string path) => DiagnosePermissions(path)?.ToResult();

    /// <summary>Why the executable is rejected; null if it may be run.</summary>
    public static Diagnosis? Diagnose(string path)
    {
        if (!Path.IsPathRooted(path))
            return new($"'{path}' is not an absolute path", "use exec:/path/to/script", OperationOutcome.NotConfigured);
        if (!File.Exists(path)) return new($"{path} does not exist on this node", "install it, or correct the path");
        return DiagnosePermissions(path) ?? (Libc.Access(path, Libc.Executable) == 0 ? null : NotExecutable(path));
    }

    public static Diagnosis NotExecutable(string path) => new($"{path} is not executable", $"chmod 755 {path}");

    /// <summary>Rejects an executable that another user could replace, and so become root.</summary>
    public static Diagnosis? DiagnosePermissions(string path) =>
        // A user who can replace the agent's own executable is already root.
        path == Environment.ProcessPath || ForeignWriter.On(path) is not { } writer ? null
        : new($"{path} is not run because {writer.Why}", writer.Command, OperationOutcome.NotPermitted);

    /// <summary>
    /// The result of an operation whose executable is rejected. A monitor that cannot run says nothing about the
    /// resource, which keeps running and is monitored again when the executable is safe.
    /// </summary>
    public static OperationResult For(OperationKind kind, OperationResult refusal, string path) =>
        kind == OperationKind.Monitor && refusal.Outcome == OperationOutcome.NotPermitted
            ? OperationResult.Waiting(WaitMessages.WaitForSafePermissions(path), refusal.Output) : refusal;

    /// <summary>The condition behind a transient failure to start an executable; null for a permanent one.</summary>
    public static WaitCondition? TransientCondition(string path, int errno) => errno switch
    {
        Errno.TextFileBusy => WaitMessages.WaitForFileWrite(path),
        Errno.InputOutput => WaitMessages.WaitForDisk(path),
        _ => Shortage.Of(errno) is { } lack ? Shortages.ConditionOf(lack) : null,
    };

    /// <summary>Null if the file does not exist.</summary>
    public static UnixFileMode? Mode(string path)
    {
        if (!File.Exists(path)) return null;
        try
        {
            return File.GetUnixFileMode(path);
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
