using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Ends the agent when its heap runs away, so that systemd restarts it. The agent's memory is locked and exempt from
/// the kernel's OOM killer, so a runaway would otherwise take the host down.
/// </summary>
/// <remarks>
/// The runtime enforces the limit (Ha.Agent.csproj), but only by throwing, and the agent catches
/// <see cref="OutOfMemoryException"/> because the runtime reports a refused thread with it too.
/// </remarks>
internal static unsafe class MemoryCeiling
{
    private const int StandardError = 2;
    private const int WriteTimeoutMs = 100;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private static delegate* unmanaged<int, void> endProcess;

    /// <summary>The heap limit of this process.</summary>
    public static long Mebibytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 20;

    /// <summary>Starts the monitoring, for the rest of the process.</summary>
    public static void Enforce()
    {
        var limit = Mebibytes << 20;
        var message = Encoding.UTF8.GetBytes($"EMERG: ha-agent has exhausted its heap limit of {Mebibytes} MiB and "
            + "is exiting for a restart. Resources keep running. Set DOTNET_GCHeapHardLimit to change the limit.\n");

        // The runtime allocates to bind an imported function at its first call, which a full heap would prevent.
        endProcess = Libc.FindExit();
        Report([]);

        // A collection that doubles fails with a third of the limit in use. With far less, a thread was refused.
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
        {
            if (thrown is null or { Exception: OutOfMemoryException } && GC.GetTotalMemory(false) >= limit / 4)
                Exit(message);
        };

        // A heap full of small objects has no room left to raise that event, and collects without a pause before.
        BackgroundThread.Start("memory ceiling", () => Monitor(limit / 4 * 3, message));
    }

    private static void Monitor(long threshold, byte[] message)
    {
        while (true)
        {
            Thread.Sleep(LoopClocks.UntilPoll(Interval));
            if (GC.GetTotalMemory(false) < threshold) continue;
            // Garbage does not count.
            GC.Collect();
            if (GC.GetTotalMemory(false) >= threshold) Exit(message);
        }
    }

    private static void Exit(byte[] message)
    {
        Report(message);
        endProcess(ExitCode.Failed);
    }

    // Allocates nothing, and does not wait for a log that is not read.
    private static void Report(ReadOnlySpan<byte> message)
    {
        var output = new PollEntry { Descriptor = StandardError, Events = Libc.PollOut };
        if (Libc.Poll(&output, 1, WriteTimeoutMs) <= 0) return;
        fixed (byte* text = message) _ = Libc.Write(StandardError, text, (nuint)message.Length);
    }
}
