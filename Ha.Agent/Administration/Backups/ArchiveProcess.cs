using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Backups;

/// <summary>
/// Writes archives for the running agent. A child process does the work, so that neither its garbage nor a failure
/// reaches the heartbeat.
/// </summary>
internal sealed class ArchiveProcess(AgentPaths paths)
{
    /// <summary>The directory, in the state directory, of archives that wait to be fetched.</summary>
    public const string DirectoryName = "outgoing";

    private static readonly string Program = Environment.ProcessPath!;
    private static readonly TimeSpan LeftoverAge = TimeSpan.FromHours(1);
    private int downloadsRunning;

    /// <summary>Writes an encrypted backup that group <c>ha</c> may read. The caller deletes the file.</summary>
    public BackupResult Backup(string passphrase) => ForDownload(["backup", "--passphrase-file=-"], passphrase);

    /// <summary>Writes a support bundle that group <c>ha</c> may read. The caller deletes the file.</summary>
    public BackupResult SupportBundle() => ForDownload(["support-bundle"], "");

    /// <summary>Writes an <see cref="NpmConversion"/> that group <c>ha</c> may read. The caller deletes it.</summary>
    public BackupResult ImportNpm(NpmUpload upload) => ForDownload(
    [
        "import", "--npm=-", .. upload.Addresses.Select(static address => $"--address={address}"),
        .. upload.Servers.Select(static server => $"--server={server}"), "--upload", "--output",
    ], Convert.ToBase64String(upload.Archive.Span));

    /// <summary>Writes this node's part of another node's backup or support bundle, into an unnamed file.</summary>
    public Stream Part(string kind)
    {
        var path = Run([PeerArchiveServer.Verb, kind], "");
        var file = File.OpenRead(path);
        File.Delete(path);
        return file;
    }

    /// <summary>Writes a backup that only root may read.</summary>
    public void WriteBackup(string path, string? passphrase) =>
        Write(path, ["backup", passphrase is null ? "--no-encrypt" : "--passphrase-file=-"], passphrase ?? "");

    /// <summary>The options that make a child process use the same directories and node name.</summary>
    public static string[] Options(AgentPaths paths) =>
    [
        $"--config-dir={paths.ConfigDirectory}", $"--state-dir={paths.StateDirectory}",
        $"--runtime-dir={paths.RuntimeDirectory}", .. paths.Node is { } node ? [$"--node={node}"] : (string[])[],
    ];

    private BackupResult ForDownload(string[] command, string input)
    {
        if (Interlocked.Exchange(ref downloadsRunning, 1) == 1)
            return new ArchiveFailure("another archive is being written on this node; retry when it has finished");
        try
        {
            var path = Run(command, input);
            ControlAccess.OfThisMachine().Protect(path, Staging.OwnerOnly | UnixFileMode.GroupRead, Staging.OwnerOnly);
            return new WrittenArchive(path);
        }
        catch (Exception e) when (e is BackupException or IOException or UnauthorizedAccessException)
        {
            return new ArchiveFailure(e.Message);
        }
        finally
        {
            Volatile.Write(ref downloadsRunning, 0);
        }
    }

    private string Run(string[] command, string input)
    {
        var directory = Path.GetFullPath(Path.Combine(paths.StateDirectory, DirectoryName));
        ControlAccess.OfThisMachine().CreateDirectory(directory);
        foreach (var leftover in Directory.GetFiles(directory)
            .Where(static file => DateTime.UtcNow - File.GetLastWriteTimeUtc(file) > LeftoverAge))
            File.Delete(leftover);
        var path = Path.Combine(directory, Guid.NewGuid().ToString("N"));
        return Write(path, command, input);
    }

    private string Write(string path, string[] command, string input)
    {
        // The JIT build finds its runtime by DOTNET_ROOT.
        var environment = ((string[])["PATH", "TMPDIR", "DOTNET_ROOT", "DOTNET_EnableDiagnostics"])
            .Where(static name => Environment.GetEnvironmentVariable(name) is not null)
            .Select(static name => $"{name}={Environment.GetEnvironmentVariable(name)}");
        using var standardInput = ProgramInput.Of(input);
        var errno = ChildProcess.Start(
            Program, [.. command, path, .. Options(paths)], environment, out var child, input: standardInput);
        if (child is null) throw new BackupException($"{Program} could not be started: {Errno.Text(errno)}");
        using (child)
        {
            var exit = child.Wait(BackupRequest.TimeLimit);
            return exit switch
            {
                { End: ChildEnd.Exited, Code: ExitCode.Done } => path,
                // The archive lacks another node's part, as its manifest says. The path was new.
                { End: ChildEnd.Exited, Code: ExitCode.Failed } when File.Exists(path) => path,
                { End: ChildEnd.TimedOut } => throw new BackupException(
                    $"the archive was not written within {ValueText.Duration(BackupRequest.TimeLimit)}"),
                _ => throw new BackupException(exit.Output.Length > 0 ? exit.Output : $"{Program} was killed"),
            };
        }
    }
}
