using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Tests.Hosts;

internal static class StoppedProcess
{
    private const int SignalStop = 19;

    /// <summary>Sends SIGSTOP and waits for its effect: on a busy machine, threads keep responding at first.</summary>
    public static void Stop(int process)
    {
        Assert.Equal(0, Libc.Kill(process, SignalStop));
        Wait.Until(() => Directory.GetDirectories($"/proc/{process}/task").All(IsStopped), "all threads are stopped");
    }

    private static bool IsStopped(string thread) =>
        File.ReadAllText(Path.Combine(thread, "status")).Contains("State:\tT", StringComparison.Ordinal);
}
