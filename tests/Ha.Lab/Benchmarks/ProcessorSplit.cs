using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// For a while the cluster software of all nodes has the first processor, and clients, HAProxy and the web server have
/// the others. On real servers HAProxy finds a free one while the cluster decides; here two nodes decide on two.
/// </summary>
internal sealed class ProcessorSplit : IDisposable
{
    private const ulong First = 1;

    private readonly Laboratory lab;

    /// <param name="lab">Where.</param>
    /// <param name="software">Name of the cluster software's processes.</param>
    internal ProcessorSplit(Laboratory lab, string software)
    {
        this.lab = lab;
        var own = lab.Nodes.SelectMany(node => node.Processes(software)).ToHashSet();
        foreach (var process in Processes()) Confine(process, own.Contains(process) ? First : ~First);
    }

    public void Dispose()
    {
        foreach (var process in Processes()) Confine(process, ulong.MaxValue);
    }

    // Clients that stay connected are threads of this program.
    private List<int> Processes() => new[] { lab.Client, lab.Gateway }.Concat(lab.Nodes)
        .SelectMany(host => Command.Run(["ip", "netns", "pids", host.Namespace])
            .Split('\n', StringSplitOptions.RemoveEmptyEntries))
        .Select(int.Parse).Append(Environment.ProcessId).ToList();

    // Refused for a thread that has ended meanwhile, and on a machine with one processor.
    private static void Confine(int process, ulong processors)
    {
        foreach (var thread in ProcessCost.Threads(process))
            _ = Libc.SetProcessors(int.Parse(Path.GetFileName(thread)), sizeof(ulong), in processors);
    }
}
