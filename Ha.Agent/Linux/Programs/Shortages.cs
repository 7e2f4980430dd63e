using Ha.Agent.Linux.Interop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// Reports that this node has run out of processes, threads, file descriptors or memory: once at the beginning and once
/// at the end. All code that starts a process passes its result here, from any thread.
/// </summary>
/// <param name="report">Posts an event; returns false if the queue is full.</param>
/// <param name="calm">The exhaustion has ended after this long without a failure. Default: 3 s.</param>
internal sealed class Shortages(string node, Func<ShellReported, bool> report, TimeSpan? calm = null)
{
    private readonly TimeSpan calm = calm ?? TimeSpan.FromSeconds(3);
    private readonly Lock gate = new();
    private volatile string? lacking;
    private long began;
    private long last;

    /// <summary>The wait condition for one of the constants of <see cref="Shortage"/>.</summary>
    public static WaitCondition ConditionOf(string lack) => WaitMessages.WaitForSystemResource(ResourceOf(lack));

    /// <summary>An action has failed for lack of a system resource.</summary>
    /// <param name="lack">One of the constants of <see cref="Shortage"/>.</param>
    /// <param name="failure">The action that failed, as a clause.</param>
    public void Refused(string lack, Message failure)
    {
        if (lack == Shortage.OfDescriptors) DescriptorReserve.Release();
        lock (gate)
        {
            last = Stopwatch.GetTimestamp();
            if (lacking is not null) return;
            began = last;
            var message = ExhaustionMessages.ExhaustionDetected(node, ResourceOf(lack), failure);
            if (Report(EventKind.ShortageBegan, EventSeverity.Warning, message)) lacking = lack;
        }
    }

    /// <summary>Something was started that needs processes, descriptors and memory.</summary>
    public void Started()
    {
        if (lacking is null) return;
        lock (gate)
        {
            if (lacking is null || Stopwatch.GetElapsedTime(last) < calm) return;
            var message =
                ExhaustionMessages.ExhaustionCleared(node, ResourceOf(lacking), Stopwatch.GetElapsedTime(began));
            if (Report(EventKind.ShortageEnded, EventSeverity.Info, message)) lacking = null;
        }
    }

    private static SystemResource ResourceOf(string lack) => lack switch
    {
        Shortage.OfProcesses => SystemResource.Processes,
        Shortage.OfThreads => SystemResource.Threads,
        Shortage.OfDescriptors => SystemResource.Descriptors,
        Shortage.OfMemory => SystemResource.Memory,
        _ => throw new ArgumentOutOfRangeException(nameof(lack), lack, "not a system resource"),
    };

    private bool Report(EventKind kind, EventSeverity severity, Message message) =>
        report(new ShellReported { Kind = kind, Severity = severity, Subject = node, Message = message });
}
