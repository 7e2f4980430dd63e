using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// How late the loop does what is due: one writer, the loop; any number of readers without a lock. A reader may miss
/// the value being written at that moment, never more.
/// </summary>
internal sealed class Lateness
{
    private const int Seconds = 60;
    private readonly long[] worstOfSecond = new long[Seconds];
    private readonly long[] secondOfSlot = new long[Seconds];
    private long lastRun;

    public void Ran(MonotonicTime now) => Volatile.Write(ref lastRun, now.Microseconds);

    public void Record(MonotonicTime due, MonotonicTime now)
    {
        var late = Math.Max(0, now.Microseconds - due.Microseconds);
        var second = now.Microseconds / 1_000_000;
        var slot = (int)(second % Seconds);
        if (secondOfSlot[slot] == second && worstOfSecond[slot] >= late) return;
        Volatile.Write(ref worstOfSecond[slot], late);
        Volatile.Write(ref secondOfSlot[slot], second);
    }

    public TimeSpan SinceLastRun(MonotonicTime now)
    {
        var ran = Volatile.Read(ref lastRun);
        return ran == 0 ? TimeSpan.Zero : TimeSpan.FromMicroseconds(Math.Max(0, now.Microseconds - ran));
    }

    public TimeSpan WorstOfLastMinute(MonotonicTime now)
    {
        var oldest = (now.Microseconds / 1_000_000) - Seconds;
        long max = 0;
        for (var slot = 0; slot < Seconds; slot++)
            if (Volatile.Read(ref secondOfSlot[slot]) > oldest)
                max = Math.Max(max, Volatile.Read(ref worstOfSecond[slot]));
        return TimeSpan.FromMicroseconds(max);
    }
}
