using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks groups and clones: what they contain, and that nothing is contained twice.</summary>
internal static class UnitChecks
{
    public static void Run(ConfigurationDocument document, DocumentNames names)
    {
        var ids = new Dictionary<string, string>(StringComparer.Ordinal);
        var memberOf = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i < document.Groups.Length; i++)
            Group(Pointer.To("/groups", i), document.Groups[i], ids, memberOf, names);
        var clonedAt = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i < document.Clones.Length; i++)
            Clone(Pointer.To("/clones", i), document.Clones[i], ids, clonedAt, names);
    }

    private static void Group(string at, ConfiguredGroup group, Dictionary<string, string> ids,
        Dictionary<string, string> memberOf, DocumentNames names)
    {
        IdIsFree(at, group.Id, ids, names, mayBe: group.Members.FirstOrDefault());
        MetaChecks.Run(at + "/meta", group.Meta, names);
        for (var i = 0; i < group.Members.Length; i++)
        {
            var member = group.Members[i];
            var here = Pointer.To(at + "/members", i);
            if (member.Length == 0) continue;
            if (names.Resource(member) is null)
            {
                if (names.Exists(member))
                {
                    names.Findings.Error(here, $"{Quote(member)} is a group or clone, which cannot be a group member",
                        "list its resources individually, or use a colocation and an order constraint");
                }
                else
                {
                    names.MustExist(here, member);
                }
            }
            else if (!memberOf.TryAdd(member, here))
            {
                names.Findings.Error(here, $"{Quote(member)} is already a group member at {memberOf[member]}",
                    "list each resource once, in only one group");
            }
        }
    }

    private static void Clone(string at, ConfiguredClone clone, Dictionary<string, string> ids,
        Dictionary<string, string> clonedAt, DocumentNames names)
    {
        IdIsFree(at, clone.Id, ids, names, mayBe: null);
        MetaChecks.Run(at + "/meta", clone.Meta, names);
        if (clone.CloneNodeMax > 1 && clone.GloballyUnique != true)
        {
            names.Findings.Error(at + "/cloneNodeMax", "multiple instances on one node require a globally unique clone",
                "set `\"globallyUnique\": true`, or remove `cloneNodeMax`");
        }

        var here = at + "/resource";
        if (clone.Resource.Length == 0) return;
        if (names.Resource(clone.Resource) is null && names.Group(clone.Resource) is null)
        {
            if (names.Clone(clone.Resource) is not null)
            {
                names.Findings.Error(here, $"{Quote(clone.Resource)} is a clone and cannot be cloned",
                    "specify a resource or group");
            }
            else
            {
                names.MustExist(here, clone.Resource);
            }

            return;
        }

        if (names.Group(clone.Resource) is null && names.GroupOfMember(clone.Resource) is { } group)
        {
            names.Findings.Error(here, $"{Quote(clone.Resource)} is a member of group {Quote(group.Id)}",
                "clone the group, or remove the resource from it");
        }

        if (!clonedAt.TryAdd(clone.Resource, here))
        {
            names.Findings.Error(here, $"{Quote(clone.Resource)} is already cloned at {clonedAt[clone.Resource]}",
                "clone it once, and increase `cloneMax` if you need more instances");
        }

        foreach (var vip in names.Primitives(clone.Resource)
            .Where(id => names.Resource(id)?.Type == VipParameters.Type))
        {
            names.Findings.Error(here, $"{Quote(vip)} is a virtual IP, which can run on only one node",
                "move the virtual IP out of the clone");
        }
    }

    private static void IdIsFree(
        string at, string id, Dictionary<string, string> ids, DocumentNames names, string? mayBe)
    {
        if (id.Length == 0) return;
        if (names.Resource(id) is not null && id != mayBe)
        {
            names.Findings.Error(at + "/id", $"ID {Quote(id)} is already used by a resource",
                "choose a unique ID (only a group may share the ID of its first member)");
        }
        else if (!ids.TryAdd(id, at))
        {
            names.Findings.Error(at + "/id", $"ID {Quote(id)} is already used at {ids[id]}",
                "give each group and clone a unique ID");
        }
    }
}
