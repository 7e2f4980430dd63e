using System.Runtime.ExceptionServices;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>
/// Shows proposed files at their real paths to one thread and its child processes. A validator can then follow the
/// absolute paths of a configuration, while the service keeps seeing the live files.
/// </summary>
internal sealed class StagedView
{
    private readonly Thread owner = Thread.CurrentThread;

    private StagedView()
    {
    }

    /// <summary>Runs a validation; false if this process may not create a mount namespace.</summary>
    public static bool TryRun(IReadOnlyList<FileWrite> writes, DiskFiles disk, Action<StagedView> validate)
    {
        var isStaged = false;
        ExceptionDispatchInfo? failure = null;
        // The namespace cannot be left, so the thread must end with it.
        var thread = new Thread(() =>
        {
            try
            {
                isStaged = MountNamespace.TryEnter();
                if (!isStaged) return;
                Stage(writes, disk);
                validate(new());
            }
            catch (Exception error)
            {
                failure = ExceptionDispatchInfo.Capture(error);
            }
        }) { IsBackground = true, Name = "validation" };
        thread.Start();
        thread.Join();
        failure?.Throw();
        return isStaged;
    }

    /// <summary>Gives a file other lines in this view.</summary>
    public void Replace(string path, IEnumerable<string> lines)
    {
        if (Thread.CurrentThread != owner) throw new InvalidOperationException("this thread sees the live files");
        MountNamespace.Shadow(ExistingParent(path), path.Equals);
        File.WriteAllLines(path, lines);
    }

    private static void Stage(IReadOnlyList<FileWrite> writes, DiskFiles disk)
    {
        var changed = writes.Select(static write => write.Path).ToHashSet(StringComparer.Ordinal);
        foreach (var directory in changed.Select(ExistingParent).Distinct().Order(StringComparer.Ordinal))
            MountNamespace.Shadow(directory, changed.Contains);
        disk.Write(writes);
    }

    private static string ExistingParent(string path) => Path.GetDirectoryName(path) switch
    {
        null or "/" => throw new IOException($"{path} does not exist on this node; create it"),
        var parent => Directory.Exists(parent) ? parent : ExistingParent(parent),
    };
}
