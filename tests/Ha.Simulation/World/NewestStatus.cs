namespace Ha.Simulation.World;

/// <summary>The newest status of one sender that an agent has seen.</summary>
internal sealed class NewestStatus
{
    private uint incarnation;
    private ulong newest;

    /// <summary>Whether it is of a life with a higher number.</summary>
    public bool IsAfter(uint generation) => generation < incarnation;

    /// <summary>Whether a status is news; then it is the newest from here on.</summary>
    public bool IsNew(uint generation, ulong sequence, bool isCurrent)
    {
        // A machine that was set back counts its lives from there.
        if (isCurrent && IsAfter(generation)) (incarnation, newest) = (generation, 0);
        if (IsAfter(generation) || (generation == incarnation && sequence <= newest)) return false;
        incarnation = generation;
        newest = sequence;
        return true;
    }
}
