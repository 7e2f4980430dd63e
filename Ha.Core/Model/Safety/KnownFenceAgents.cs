namespace Ha.Core.Model.Safety;

/// <summary>
/// Facts about packaged fence agents that their metadata omits, or that are needed where it cannot be read: on a
/// machine without the agent, and before the agent has run.
/// </summary>
public static class KnownFenceAgents
{
    /// <summary>Whether an agent only tests a condition for the next device of its level, and fences nothing.</summary>
    public static bool IsHeuristic(string agent) => agent.StartsWith("fence_heuristics_", StringComparison.Ordinal);

    /// <summary>Whether an agent disables a switch port and leaves the node running.</summary>
    public static bool Isolates(string agent) =>
        agent is "fence_brocade" or "fence_cisco_mds" or "fence_ifmib" or "fence_sanbox2";

    /// <summary>Why an agent must not be used; null when nothing is known against it.</summary>
    public static string? Refusal(string agent) => agent switch
    {
        "fence_scsi" or "fence_mpath" => NeedsUnfencing(agent),
        "fence_compute" or "fence_evacuate" => $"{agent} reports a failed host to OpenStack and does not stop it",
        "fence_watchdog" => $"{agent} is a placeholder for Pacemaker's watchdog and fences nothing",
        _ => null,
    };

    // Without a registered key such an agent reports "already off" for a node that can still write.
    internal static string NeedsUnfencing(string agent) =>
        $"{agent} needs unfencing (`on` on each node before it uses the disks), which is not supported";

    // Its `on` only clears the node's slot on the shared disk.
    internal static bool OnLeavesPowerOff(string agent) => agent == "fence_sbd";
}
