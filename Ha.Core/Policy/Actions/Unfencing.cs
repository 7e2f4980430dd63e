using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>
/// Grants nodes access to shared devices: once per membership, before the first action that needs it, and again when a
/// fence device's definition changes. Running resources that need unfencing are restarted around it.
/// </summary>
internal static class Unfencing
{
    // These are masked in the node records that operators share.
    private static readonly string[] Secrets = ["passwd", "password", "user"];

    public static void AddAll(ActionSet actions)
    {
        var cluster = actions.Cluster;
        if (cluster is not { HaveUnfencing: true, Options.FencingEnabled: true }) return;
        var devices = cluster.Primitives.Where(instance => cluster.Unfences(instance.Model)).ToList();
        foreach (var node in cluster.Nodes)
        {
            if (!node.Online || node.Unclean || node.Pending) continue;
            // A node that is shutting down gets no initial unfencing.
            var isIn = node.Model.ShuttingDown || node.Attribute("#node-unfenced") is { } since && since != "0";
            var again = node.HasOtherFenceDevice
                || devices.Exists(device => HasDefinitionChanged(cluster, device, node));
            if (!isIn || again) Add(actions, node, again);
        }
    }

    private static void Add(ActionSet actions, NodeView node, bool again)
    {
        var unfence = actions.AddForNode(ActionKind.Unfence, node);
        unfence.Optional = !again;
        foreach (var action in actions.All)
        {
            if (action is not { Resource: { Kind: ResourceKind.Primitive } resource } || action.Node != node) continue;
            var needsIt = resource.Settings.Requires == Requirement.Unfencing;
            if (action.Kind == ActionKind.Stop && needsIt)
            {
                ActionSet.Order(action, unfence, OrderEffect.Order);
            }
            else if (action.Kind is ActionKind.Probe or ActionKind.Start && (needsIt || resource.IsFenceDevice))
            {
                unfence.Optional = false;
                ActionSet.Order(unfence, action, action.Kind == ActionKind.Probe ? OrderEffect.Order
                    : OrderEffect.Order | OrderEffect.RequiresThen);
            }
        }
    }

    // A node keeps digests of the devices that have unfenced it.
    private static bool HasDefinitionChanged(WorkingCluster cluster, Instance device, NodeView node)
    {
        if (node.Attribute("#digests-all") is not { } all) return false;
        var parameters = ParameterDigests.Parameters(cluster, device, node, "stonith-on", intervalMs: 0);
        if (Names(all, device, parameters)) return false;
        foreach (var secret in Secrets) parameters.Remove(secret);
        return node.Attribute("#digests-secure") is not { } open || !Names(open, device, parameters);
    }

    private static bool Names(string digests, Instance device, SortedDictionary<string, string> parameters) =>
        digests.Contains($"{device.Id}:{device.Model.Agent.Type}:{ParameterDigests.Of(parameters)},",
            StringComparison.Ordinal);
}
