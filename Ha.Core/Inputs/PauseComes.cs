namespace Ha.Core.Inputs;

/// <summary>
/// The driver will stand still right after this step, to collect garbage. The status that this step sends asks the
/// others to wait for <see cref="Longest"/>; with a deadtime of that or more nothing follows from it.
/// </summary>
public sealed class PauseComes : ClusterInput
{
    /// <summary>What it may take on a busy machine, where each thread must get its turn before it can stop.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromMilliseconds(200);

    /// <summary>The one instance.</summary>
    public static readonly PauseComes Instance = new();
}
