using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Hosting;

/// <summary>The entries of the kernel's connection tracking table. Both numbers are 0 if it has none.</summary>
internal sealed record ConntrackUsage(long Count, long Limit)
{
    public const string Settings = "/proc/sys/net/netfilter";

    public static ConntrackUsage Read(string directory = Settings) =>
        new(Number(Path.Join(directory, "nf_conntrack_count")), Number(Path.Join(directory, "nf_conntrack_max")));

    public bool Reaches(int percent) => Limit > 0 && Count * 100 >= Limit * percent;

    private static long Number(string path) => !File.Exists(path) ? 0
        : Unsigned.Parse<long>(FileErrors.OrDefault(() => File.ReadAllText(path))?.Trim() ?? "") ?? 0;
}
