using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

public static class RebootPlan
{
    /// <summary>Null while the cluster would reject the reboot.</summary>
    public static CommandPlan? Of(ClusterSnapshot cluster, NodeSnapshot node) =>
        RebootRules.FindObstacle(cluster, node.Name) is not null ? null : new($"Reboot {node.Name}?", "Reboot",
            [
                $"The services of {node.Name} move to another node, and its open connections drain.",
                $"Then {node.Name} reboots, and returns to service by itself.",
                "Until then it is not available for failover.",
            ],
            $"{node.Name} is drained, and reboots.",
            (reason, _) => new(HttpMethod.Post, $"api/v1/nodes/{Uri.EscapeDataString(node.Name)}/reboot",
                new RebootRequest { Reason = reason }));
}
