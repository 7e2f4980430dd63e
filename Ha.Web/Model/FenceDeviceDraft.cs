namespace Ha.Web.Model;

/// <param name="original">The device; null adds one.</param>
public sealed class FenceDeviceDraft(JsonObject? original, ImmutableArray<string> nodes)
    : ItemDraft(ConfigurationTree.Devices, original)
{
    public override string Subject => $"the fence device {Id}";

    public string? Agent
    {
        get => Json.TextAt("/agent");
        set
        {
            SwitchParameters(Agent, FormText.Optional(value));
            Json.Set("/agent", FormText.Optional(value));
        }
    }

    /// <summary>The user's choice whether fencing is enabled; null if there is none.</summary>
    public bool? EnableFencing { get; set; }

    /// <summary>The nodes that can have a plug, including removed ones that still have one.</summary>
    public ImmutableArray<string> Nodes { get; } = [.. nodes.Union(original.NamesAt("/plugs"))];

    public FenceDeviceTest ToTest() => new(Agent ?? "", Map("/plugs"), Map("/parameters"), FormText.Optional(Id));

    /// <summary>The nodes that no device could fence after this change.</summary>
    public List<string> Unfenceable(ConfigurationTree tree)
    {
        var preview = new ConfigurationTree(new JsonObject { ["fencing"] = tree.Root["fencing"]?.DeepClone() });
        base.ApplyTo(preview);
        return preview.Unfenceable(nodes);
    }

    /// <summary>
    /// Whether fencing is enabled after this change. The cluster rejects fencing while a node has no device, so by
    /// default it starts with the change that covers the last node.
    /// </summary>
    public bool EnablesFencing(ConfigurationTree tree) => EnableFencing
        ?? (tree.IsFencingEnabled || (tree.Unfenceable(nodes).Count > 0 && Unfenceable(tree).Count == 0));

    public override void ApplyTo(ConfigurationTree tree)
    {
        var isEnabled = EnablesFencing(tree);
        base.ApplyTo(tree);
        if (tree.IsFencingEnabled != isEnabled) tree.Root.Set("/fencing/enabled", isEnabled);
    }

    public override void RemoveFrom(ConfigurationTree tree) => ConfigurationRemoval.RemoveDevice(tree, Id, nodes);

    public override string FieldOf(string pointer, ConfigurationTree edited) =>
        pointer == ConfigurationTree.Devices ? "/fencing/enabled" : base.FieldOf(pointer, edited);

    private Dictionary<string, string> Map(string pointer) =>
        Json.NamesAt(pointer).ToDictionary(static name => name, name => this[$"{pointer}/{name}"] ?? "");
}
