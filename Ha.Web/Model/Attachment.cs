using static Ha.Web.Model.ConfigurationTree;

namespace Ha.Web.Model;

/// <summary>Where a new resource runs, relative to the existing ones.</summary>
/// <param name="Unit">The clone, group or resource that it relates to.</param>
public sealed record Attachment(AttachmentKind Kind, string Unit = "")
{
    public static readonly Attachment Alone = new(AttachmentKind.Alone);

    /// <summary>The choices. A virtual IP joins no group, so that its failure does not move the others.</summary>
    public static List<(Attachment, string)> Options(ConfigurationTree tree, bool isVirtualIp)
    {
        List<(Attachment, string)> options = [(Alone, "On any one node")];
        if (!isVirtualIp) options.Add((new(AttachmentKind.Clone), "On every node"));
        options.AddRange(tree.Units().Select(unit => unit switch
        {
            { IsClone: true } => (new(AttachmentKind.Follow, unit.Id), $"On a node where {unit.Title} runs"),
            { IsGroup: true } when !isVirtualIp => (new(AttachmentKind.Join, unit.Id), $"In the group of {unit.Title}"),
            _ => (new Attachment(AttachmentKind.Follow, unit.Id), $"With {unit.Title}"),
        }));
        return options;
    }

    public override string ToString() => $"{FormText.Word(Kind)}:{Unit}";

    /// <summary>Adds the membership, clone or constraints for a resource that is about to be added.</summary>
    public void Apply(ConfigurationTree tree, string id, bool isVirtualIp)
    {
        if (Kind == AttachmentKind.Clone)
            tree.Root.AddItem(Clones, new() { ["id"] = tree.FreeId($"{id}-clone"), ["resource"] = id });
        else if (Kind == AttachmentKind.Join && tree.Find(Groups, Unit) is { } group)
            group.SetTexts("/members", [.. group.TextsAt("/members"), id]);
        // For a group that was removed in the meantime, the validation reports the unknown id.
        else if (Kind != AttachmentKind.Alone)
            Follow(tree, id, isVirtualIp);
    }

    private void Follow(ConfigurationTree tree, string id, bool isVirtualIp)
    {
        var colocation = new JsonObject { ["id"] = tree.FreeId($"{id}-with-{Unit}"), ["resource"] = id };
        var order = new JsonObject { ["id"] = tree.FreeId($"{Unit}-before-{id}"), ["first"] = Unit, ["then"] = id };
        colocation["with"] = Unit;
        if (isVirtualIp)
        {
            // A mandatory order would remove the virtual IP for each restart of the service.
            order["kind"] = "optional";
            if (tree.Find(Clones, Unit) is null) colocation["influence"] = false;
            else PlaceLikeOtherVirtualIps(tree, id);
        }

        tree.Root.AddItem(Colocations, colocation);
        tree.Root.AddItem(Orders, order);
    }

    // A clone runs everywhere, so the virtual IP needs its own preferred node and service check.
    private void PlaceLikeOtherVirtualIps(ConfigurationTree tree, string id)
    {
        var followers = tree.Items(Colocations).Where(colocation => colocation.TextAt("/with") == Unit)
            .Select(static colocation => colocation.TextAt("/resource") ?? "").ToList();
        var sibling = tree.Units().Find(unit => unit.Ids.Overlaps(followers) && unit.Resources.Exists(IsVirtualIp));
        foreach (var (index, location) in (sibling?.Locations ?? []).Index())
        {
            var copy = location.DeepClone().AsObject();
            (copy["id"], copy["resource"]) = (tree.FreeId($"{id}-location-{index + 1}"), id);
            tree.Root.AddItem(Locations, copy);
        }

        tree.Root.AddItem(Checks, new()
        {
            ["id"] = tree.FreeId($"{id}-service"), ["type"] = "service", ["effect"] = new JsonObject { ["group"] = id },
        });
    }
}

public enum AttachmentKind
{
    Alone,

    /// <summary>An instance on every node.</summary>
    Clone,

    /// <summary>The last member of a group.</summary>
    Join,

    /// <summary>Colocated with a unit, and started after it.</summary>
    Follow,
}
