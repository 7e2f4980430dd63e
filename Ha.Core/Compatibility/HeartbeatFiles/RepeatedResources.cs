using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// Handles resources that haresources names more than once. The first resource of a line must be unique, because it
/// names the group. A service in two groups is a resource in each, shared when both run on one node.
/// </summary>
internal sealed class RepeatedResources(FileFindings findings)
{
    private readonly Dictionary<string, int> firstUse = new(StringComparer.Ordinal);
    private readonly HashSet<string> ids = new(StringComparer.Ordinal);
    private int groupLine;

    /// <param name="accepted">The resource with a unique id; null if it is ignored.</param>
    /// <returns>False if an error was reported.</returns>
    public bool Accept(
        int line, string word, ResourceDefinition resource, bool isFirst, out ResourceDefinition? accepted)
    {
        accepted = null;
        if (isFirst) groupLine = line;
        var identity = resource.Vip is { } vip ? IdentityOf(vip) : word;
        if (firstUse.TryAdd(identity, line))
        {
            accepted = resource with { Id = FreeId(resource.Id) };
            return true;
        }

        var before = firstUse[identity];
        if (isFirst || resource.Class == "systemd")
        {
            findings.Error(line, word, $"{Quote(identity)} is already used on line {before}",
                isFirst ? "start each group with a unique resource, ideally its virtual IP, because it names the group"
                    : "list each unit only once, and put resources that must move together on the same line");
            return false;
        }

        if (resource.IsVip || before >= groupLine)
        {
            findings.Warning(line, word, $"{Quote(identity)} is already used on line {before} and is ignored here",
                resource.IsVip ? "list each virtual IP once, because only one node can own it" : "list it only once");
            return true;
        }

        findings.Warning(line, word,
            $"{Quote(identity)} is also used on line {before}, so each group runs its own instance (groups on "
                + "the same node share one, which stops when the last of them leaves)",
            "no action is needed, but merge the two lines if the groups must always run together");
        accepted = resource with { Id = FreeId(resource.Id) };
        return true;
    }

    // A link-local address is unique only on its link. One without an interface may be on any link.
    private string IdentityOf(VirtualIp vip)
    {
        if (!vip.Address.StartsWith("fe80:", StringComparison.Ordinal) || firstUse.ContainsKey(vip.Address))
            return vip.Address;
        var scoped = $"{vip.Address}%{vip.Interface}";
        return vip.Interface is not null ? scoped
            : firstUse.Keys.FirstOrDefault(used => used.StartsWith(scoped, StringComparison.Ordinal)) ?? vip.Address;
    }

    private string FreeId(string id)
    {
        if (ids.Add(id)) return id;
        for (var number = 2; ; number++)
        {
            var free = string.Create(CultureInfo.InvariantCulture, $"{id}-{number}");
            if (ids.Add(free)) return free;
        }
    }
}
