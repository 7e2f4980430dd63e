using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Hosting;

internal static class ProcessTable
{
    private const int MaxDescriptors = 65_536;

    public static IEnumerable<int> Ids() => Directory.EnumerateDirectories("/proc")
        .Select(static path => Unsigned.Parse<int>(Path.GetFileName(path.AsSpan())) ?? 0).Where(static id => id > 0);

    /// <summary>The targets of a process's descriptors. Fails in a container without CAP_SYS_PTRACE.</summary>
    public static IEnumerable<string> OpenFiles(int process) =>
        new DirectoryInfo($"/proc/{process}/fd").EnumerateFileSystemInfos().Take(MaxDescriptors)
            .Select(static descriptor => descriptor.LinkTarget).OfType<string>();
}
