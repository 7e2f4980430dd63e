using Ha.Core.Model;

namespace Ha.Agent.Linux.Programs;

internal static class UnknownResourceType
{
    public static Diagnosis Diagnose(ResourceDefinition resource) => new(
        $"Unknown resource type {resource.FullType}",
        "use builtin:vip, builtin:haproxy, builtin:cloud-ip, "
            + "or one of the classes exec, heartbeat, lsb, ocf and systemd");
}
