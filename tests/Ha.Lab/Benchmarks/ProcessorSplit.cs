using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// For a while some processes of a lab have the first processor, and all others have the rest. On real servers they
/// would not compete for one.
/// </summary>
internal sealed class ProcessorSplit : IDisposable
{
    private const ulong First = 1;

    private readonly Laboratory lab;

    internal ProcessorSplit(Laboratory lab, IEnumerable<int> first)
    {
        this.lab = lab;
        var own = first.ToHashSet();
        foreach (var process in Processes()) Confine(process, own.Contains(process) ? First : ~First);
    }

    /// <summary>All processes in the network of a host.</summary>
    internal static List<int> ProcessesOf(LabHost host) => [.. Command.Run(["ip", "netns", "pids", host.Namespace])
        .Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse)];

    public void Dispose()
    {
        foreach (var process in Processes()) Confine(process, ulong.MaxValue);
    }

    // Clients that stay connected are threads of this program.
    private List<int> Processes() => new[] { lab.Client, lab.Gateway }.Concat(lab.Nodes)
        .SelectMany(ProcessesOf).Append(Environment.ProcessId).ToList();

    // Refused for a thread that has ended meanwhile, and on a machine with one processor.
    private static void Confine(int process, ulong processors)
    {
        foreach (var thread in ProcessCost.Threads(process))
            _ = Libc.SetProcessors(int.Parse(Path.GetFileName(thread)), sizeof(ulong), in processors);
    }
}
