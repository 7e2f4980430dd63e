using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration.Reading;

/// <summary>Recognizes resources whose data two nodes can corrupt, and the fencing that prevents it.</summary>
public static class SharedStorage
{
    private static readonly string[] Agents =
    [
        "LVM", "LVM-activate", "drbd", "drbddisk", "drbdupper", "Raid1", "mdraid", "ZFS", "crypt", "vdo-vol", "EvmsSCC",
        "ServeRAID", "ICP", "LinuxSCSI", "iscsi", "iSCSITarget", "iSCSILogicalUnit", "AoEtarget", "nvmet-namespace",
        "Filesystem",
    ];

    /// <summary>Their data is in memory, in another file system, or with a server that orders the writes.</summary>
    private static readonly string[] WithoutDevice =
        ["tmpfs", "ramfs", "overlay", "nfs", "nfs4", "cifs", "smb3", "smbfs", "glusterfs", "ceph", "9p", "virtiofs"];

    /// <summary>Whether a resource of this type can be shared storage.</summary>
    public static bool IsAgent(string type) => type.Split(':') is ["ocf" or "heartbeat", .., var agent]
        && Agents.Contains(agent, StringComparer.Ordinal);

    public static bool IsUsedBy(ConfiguredResource resource) => IsAgent(resource.Type)
        && (!resource.Type.EndsWith(":Filesystem", StringComparison.Ordinal) || MountsDevice(resource));

    /// <summary>Whether a lost node is powered off, or has reset itself, before another takes over.</summary>
    public static bool IsFenced(ConfigurationDocument document, ImmutableArray<string> nodes)
    {
        var safety = FencingCompiler.Compile(document.Fencing, nodes.Length);
        // A watchdog alone resets neither side of a partition. An arbiter or the majority must choose one.
        var hasLoser = safety.HasArbiter
            || (nodes.Length > 2 && document.Options?.NoQuorumPolicy != NoQuorumPolicy.Ignore);
        return nodes.Length < 2 || (safety.Watchdog is not null && hasLoser)
            || nodes.All(node => FenceTopology.Of(safety, node).Any(static level => !level.HasOnlyHeuristics));
    }

    private static bool MountsDevice(ConfiguredResource resource)
    {
        var device = Setting("device", 0);
        return !WithoutDevice.Contains(Setting("fstype", 2), StringComparer.Ordinal)
            && !Setting("options", 3).Split(',').Any(static option => option is "bind" or "rbind")
            && !device.Contains(":/", StringComparison.Ordinal) && !device.StartsWith("//", StringComparison.Ordinal);

        // Heartbeat's script takes the same settings as arguments.
        string Setting(string name, int position) =>
            resource.Parameters.GetValueOrDefault(name) ?? resource.Arguments.ElementAtOrDefault(position) ?? "";
    }
}
