using Ha.Agent.Linux.Interop;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>Keeps the paths of a file set inside its directories, also where they pass symbolic links.</summary>
internal sealed class Confinement(IEnumerable<string> directories)
{
    private const int MaxLinks = 40;

    private static readonly string[] Reserved =
    [
        "/proc", "/sys", "/dev", "/etc/ha.d", "/etc/ha-appliance", "/var/lib/ha-appliance", "/var/lib/ha-api",
        "/var/lib/ha-web", "/run/ha-appliance", "/run/ha-appliance-tls",
    ];

    private readonly string[] roots = [.. directories.Select(Resolve)];

    /// <summary>Whether a path is absolute and has no empty, <c>.</c> or <c>..</c> component.</summary>
    public static bool IsNormal(string path) => path is ['/', .. var rest] && !path.Any(char.IsControl)
        && rest.Split('/').All(static name => name is not ("" or "." or ".."));

    /// <summary>Whether a directory can belong to one service: it is neither top-level nor the cluster's.</summary>
    public static bool IsServiceDirectory(string path) => IsNormal(path) && Resolve(path) is var real
        && real.LastIndexOf('/') > 0 && !Reserved.Any(other => IsWithin(real, other) || IsWithin(other, real));

    /// <summary>Whether a path is a directory or lies below it.</summary>
    public static bool IsWithin(string path, string directory) =>
        (path + "/").StartsWith(directory + "/", StringComparison.Ordinal);

    /// <summary>Whether a path leads into one of the directories.</summary>
    public bool Contains(string path) => IsNormal(path) && Resolve(path) is var real
        && roots.Any(root => IsWithin(real, root));

    /// <summary>The path without links of a managed file. One outside the directories must pass no link.</summary>
    /// <exception cref="IOException">The path leads elsewhere, or to something other than a regular file.</exception>
    public string Locate(string path)
    {
        var real = Resolve(path);
        if (real != path && !Contains(path))
            throw new IOException($"{path} leads to {real}, outside the service's directories; remove the link");
        return FileStatus.Of(real, follow: false) is null or { IsFile: true } ? real
            : throw new IOException($"{path} is not a regular file");
    }

    // Unlike realpath(3), this accepts a path whose end does not exist yet.
    private static string Resolve(string path)
    {
        var (real, links) = ("/", 0);
        var rest = new Stack<string>(path.Split('/').Reverse());
        while (rest.TryPop(out var name))
        {
            if (name is "" or ".") continue;
            var next = name == ".." ? Path.GetDirectoryName(real) ?? "/" : Path.Join(real, name);
            if (FileStatus.Of(next, follow: false) is not { IsLink: true }
                || new FileInfo(next).LinkTarget is not { } target)
            {
                real = next;
                continue;
            }

            if (++links > MaxLinks) throw new IOException($"{path} passes more than {MaxLinks} symbolic links");
            foreach (var part in target.Split('/').Reverse()) rest.Push(part);
            if (target.StartsWith('/')) real = "/";
        }

        return real;
    }
}
