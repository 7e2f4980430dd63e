using Ha.Core.Primitives;

using static Ha.Web.Model.ConfigurationTree;

namespace Ha.Web.Model;

/// <summary>Removes an item from a configuration, together with the references to it.</summary>
public static class ConfigurationRemoval
{
    private static readonly ImmutableArray<string> References = ["/resource", "/with", "/first", "/then"];

    public static void RemoveResource(ConfigurationTree tree, string id)
    {
        var root = tree.Root;
        root.RemoveItems(Resources, resource => IdOf(resource) == id);
        HashSet<string?> gone = [id];
        gone.AddRange(RemoveFromLists(root, Groups, "/members", gone).Select(IdOf));
        // A group may have the id of its first member, and references then mean the group.
        if (tree.Find(Groups, id) is not null) gone.Remove(id);
        gone.AddRange(root.RemoveItems(Clones, clone => gone.Contains(clone.TextAt("/resource"))).Select(IdOf));

        foreach (var list in new[] { Locations, Colocations, Orders })
        {
            var broken = tree.Items(list).Where(constraint => BreaksWithout(constraint, gone)).ToHashSet();
            root.RemoveItems(list, broken.Contains);
        }

        root.RemoveItems("/roleHooks", hook => gone.Contains(hook.TextAt("/group")));
        foreach (var check in tree.Items(Checks).Where(check => gone.Contains(check.TextAt("/effect/group"))))
        {
            // Other checks still make sense as a source of events.
            if (check.TextAt("/type") == "service" || check.TextAt("/where") == "active")
                root.RemoveItems(Checks, candidate => candidate == check);
            else check.Remove("effect");
        }
    }

    /// <summary>Also removes the locations that depend on the check's attribute, which no node would have.</summary>
    public static void RemoveCheck(ConfigurationTree tree, string id)
    {
        var removed = tree.Root.RemoveItems(Checks, check => IdOf(check) == id);
        if (removed.FirstOrDefault().TextAt("/effect/attribute") is not { } attribute
            || tree.Items("/nodes").Exists(node => node.NamesAt("/attributes").Contains(attribute))) return;
        tree.Root.RemoveItems(Locations,
            location => location.TextAt("/scoreAttribute") == attribute || Uses(location["rule"], attribute));
    }

    /// <summary>Also disables fencing if a node is left without a device, which the cluster would reject.</summary>
    public static void RemoveDevice(ConfigurationTree tree, string id, IEnumerable<string> nodes)
    {
        var wasEnabled = tree.IsFencingEnabled;
        tree.Root.RemoveItems(Devices, device => IdOf(device) == id);
        RemoveFromLists(tree.Root, "/fencing/levels", "/devices", [id]);
        var isEnabled = wasEnabled && tree.Unfenceable(nodes).Count == 0;
        if (tree.IsFencingEnabled != isEnabled) tree.Root.Set("/fencing/enabled", isEnabled);
    }

    // Takes the ids out of the constraint's sets, and reports whether too little of it is left.
    private static bool BreaksWithout(JsonObject constraint, HashSet<string?> gone)
    {
        if (References.Any(pointer => gone.Contains(constraint.TextAt(pointer)))) return true;
        if (!Members().Any(gone.Contains)) return false;
        RemoveFromLists(constraint, "/sets", "/resources", gone);
        return Members().Count() < 2;

        IEnumerable<string> Members() =>
            constraint.ItemsAt("/sets").SelectMany(static set => set.TextsAt("/resources"));
    }

    // Takes the ids out of a member of each item, and removes and returns the items that become empty.
    private static List<JsonObject> RemoveFromLists(JsonObject owner, string list, string member, HashSet<string?> ids)
    {
        foreach (var item in owner.ItemsAt(list))
            item.SetTexts(member, item.TextsAt(member).FindAll(id => !ids.Contains(id)));
        return owner.RemoveItems(list, item => item.At(member) is null);
    }

    private static bool Uses(JsonNode? rule, string attribute) => rule.TextAt("/attribute") == attribute
        || rule.ItemsAt("/all").Concat(rule.ItemsAt("/any")).Any(part => Uses(part, attribute));
}
