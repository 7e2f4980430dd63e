using Ha.Core.Primitives;

namespace Ha.Simulation.World;

/// <summary>
/// What of a machine's disk decides about its next life: the generation file and its copy, written and read as the
/// agent does it. A write may fail (full, read-only); a crash in the middle may tear the file that was being written;
/// what a dishonest disk called durable may be gone after a loss of power.
/// </summary>
/// <param name="generation">What the file holds at first.</param>
/// <param name="random">Its own stream.</param>
public sealed class SimulatedDisk(uint generation, SplitMix64 random)
{
    private const uint BootSeconds = 5;

    private uint latest;
    private uint? main = generation;
    private uint? copy = generation;
    private uint durable = generation;
    private uint runtime;

    private bool isUnwritten;

    /// <summary>Writes fail: the file system is full or read-only.</summary>
    public bool IsFull { get; set; }

    /// <summary>Whether the file of a ceded grant exists.</summary>
    public bool HasCededGrant { get; set; }

    /// <summary>A life has left no trace: its generation could not be written before the power was lost.</summary>
    public bool HasForgottenALife { get; private set; }

    /// <summary>What was called durable is lost with the power.</summary>
    public bool LosesUnsynced { get; set; }

    /// <summary>
    /// The generation of the next life. It is kept in memory too: a full disk keeps no life from beginning.
    /// </summary>
    /// <param name="unixSeconds">Wall clock.</param>
    public uint BeginGeneration(long unixSeconds)
    {
        var next = Math.Max(runtime, Math.Max(main ?? 0, copy ?? 0)) + 1;
        // A disk may have been set back: a new life is never older than the clock.
        next = (uint)Math.Max(next, unixSeconds);
        // Booting takes longer than the clock's smallest step.
        if (next <= latest && latest - next < BootSeconds) next = latest + 1;
        latest = next;
        runtime = next;
        isUnwritten = true;
        HasForgottenALife = false;
        WriteLate();
        return next;
    }

    /// <summary>The agent writes what it has not been able to write; it goes on trying while it lives.</summary>
    public void WriteLate()
    {
        if (IsFull || !isUnwritten) return;
        isUnwritten = false;
        main = copy = runtime;
        if (!LosesUnsynced) durable = runtime;
    }

    /// <summary>The machine loses power: what was not durable is gone, or torn.</summary>
    public void LosePower()
    {
        runtime = 0;
        HasForgottenALife |= isUnwritten;
        isUnwritten = false;
        if (!LosesUnsynced || durable == main) return;
        if (random.Chance(1, 2)) main = null;
        else main = copy = durable;
    }

    /// <summary>The file holds something that is no number.</summary>
    public void Tear()
    {
        main = null;
        if (random.Chance(1, 3)) copy = Math.Max(1, copy ?? 1);
    }

    /// <summary>The machine was reset to a snapshot: its disk is as it was that many lives ago.</summary>
    public void RestoreSnapshot(int incarnations)
    {
        var newest = main ?? copy ?? 1;
        main = copy = durable = (uint)Math.Max(1, newest - incarnations);
    }
}
