using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.Commands.Setup;

/// <summary>A path that differs from the inviting node and that the operator has to correct.</summary>
/// <param name="Reason">Why the join has not corrected it.</param>
internal sealed record DifferingFile(string Path, string Reason);

/// <summary>Writes the service's files on a joining node, and records those that it leaves different.</summary>
/// <param name="backupDirectory">Receives each file that is replaced, under its full path.</param>
/// <param name="keepFiles">Whether differences are only recorded.</param>
/// <param name="root">Where the host's files are.</param>
internal sealed class ServiceFileCopy(string backupDirectory, bool keepFiles, string root = "/")
{
    private const string HaproxyDirectory = "/etc/haproxy";

    private static readonly string[] Writable =
        ["/etc", "/opt", "/srv", "/usr/local", "/usr/share", "/var/lib/haproxy", "/var/www"];

    private static readonly string[] Protected = [AgentPaths.DefaultConfigDirectory, "/etc/ha-appliance"];

    public List<string> Copied { get; } = [];

    public List<DifferingFile> Differing { get; } = [];

    /// <summary>The paths that <see cref="Apply"/> may change, without directories that others share.</summary>
    public static IEnumerable<string> Targets(IEnumerable<ServiceFile> files) => files.Select(static file => file.Path)
        .Where(static path => IsPlainPath(path) && IsWritable(path)
            && (!Directory.Exists(path) || Confinement.IsWithin(path, HaproxyDirectory)));

    /// <summary>Applies the received files in their order. A failure is recorded, and the rest is still copied.
    /// </summary>
    public void Apply(IEnumerable<ServiceFile> files)
    {
        foreach (var file in files)
        {
            try
            {
                var reason = !IsPlainPath(file.Path) ? "the path is not valid"
                    : file.IsDirectory ? ApplyDirectory(file) : ApplyFile(file);
                if (reason is not null) Differing.Add(new(file.Path, reason));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                Differing.Add(new(file.Path, $"it cannot be written: {e.Message}"));
            }
        }
    }

    private static bool IsPlainPath(string path) =>
        path.StartsWith('/') && !path.Any(char.IsControl)
        && path.Split('/').Skip(1).All(static part => part is not ("" or "." or ".."));

    private static bool IsWritable(string path) =>
        Writable.Any(directory => Confinement.IsWithin(path, directory))
            && !Protected.Any(directory => Confinement.IsWithin(path, directory));

    private string? ApplyDirectory(ServiceFile directory)
    {
        var local = Path.Join(root, directory.Path);
        if (directory.Entries is { } expected)
        {
            Differing.AddRange(ServiceFile.NamesIn(local).Except(expected, StringComparer.Ordinal)
                .Select(name => new DifferingFile($"{directory.Path}/{name}", "it exists only on this node")));
        }

        var exists = Directory.Exists(local);
        if (exists && (keepFiles || !Confinement.IsWithin(directory.Path, HaproxyDirectory))) return null;
        // The files below it are listed themselves.
        if (keepFiles || !IsWritable(directory.Path)) return directory.Entries is [] ? "it is missing" : null;
        if (!exists) Directory.CreateDirectory(local, PrivateFile.DirectoryMode);
        SetAccess(local, directory);
        return null;
    }

    private string? ApplyFile(ServiceFile file)
    {
        var local = Path.Join(root, file.Path);
        var present = FileStatus.Of(local);
        if (file.Hash is null) return "the inviting node cannot read it";
        if (present is { IsFile: true } && HashOf(local).AsSpan().SequenceEqual(file.Hash)) return null;
        if (keepFiles) return present is null ? "it is missing" : "its content differs";
        if (present is { IsFile: false }) return "it is not a regular file on this node";
        if (!IsWritable(file.Path)) return "a join does not write to this directory";
        // Such as the system's certificate authorities, or /etc/hosts as a list.
        if (present is not null && !file.BelongsToService && !Confinement.IsWithin(file.Path, HaproxyDirectory))
            return "its content differs, and other programs on this host may use it";
        if (file.Content is null) return $"a join copies at most {ServiceFile.MaxTotalBytes >> 20} MiB";
        if (present is not null) BackUp(local, file.Path);
        Write(local, file);
        Copied.Add(file.Path);
        return null;
    }

    private static byte[] HashOf(string path)
    {
        using var stream = File.OpenRead(path);
        return SHA256.HashData(stream);
    }

    private void BackUp(string local, string path)
    {
        var copy = Path.Join(backupDirectory, path);
        Directory.CreateDirectory(backupDirectory, PrivateFile.DirectoryMode);
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        File.Copy(local, copy);
    }

    // The content is private until it has its owner and mode.
    private static void Write(string local, ServiceFile file) => DurableFile.Replace(local, PrivateFile.Mode, stream =>
    {
        stream.Write(file.Content);
        SetAccess(stream.DescriptorPath(), file);
    });

    private static void SetAccess(string local, ServiceFile file) => Accounts.SetAccess(local,
        Accounts.UserId(file.Owner) ?? throw new IOException($"this host has no user {file.Owner}"),
        Accounts.GroupId(file.Group) ?? throw new IOException($"this host has no group {file.Group}"),
        (UnixFileMode)(file.Mode & ServiceFile.PermissionMask));
}
