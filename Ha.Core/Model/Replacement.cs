namespace Ha.Core.Model;

/// <summary>Recognizes a new resource that controls the same address or service as a removed one.</summary>
internal static class Replacement
{
    private const string UnitSuffix = ".service";

    /// <summary>
    /// Whether both cannot run at once: they have the same address, the same unit, or a service of the same name under
    /// different agent classes, such as <c>systemd:haproxy</c> and <c>builtin:haproxy</c>.
    /// </summary>
    public static bool Overlaps(ResourceDefinition removed, ResourceDefinition added)
    {
        if (removed.Vip is { } address)
        {
            // A link-local address is unique only on its interface.
            return added.Vip is { } other && other.Address == address.Address && (other.Interface == address.Interface
                || !address.Address.StartsWith("fe80:", StringComparison.Ordinal));
        }

        return ServiceOf(removed) == ServiceOf(added) && !added.IsVip
            && (removed.Class != added.Class || removed.Class == "systemd"
                || (removed.HaproxyUnit ?? added.HaproxyUnit) is not null);
    }

    private static string ServiceOf(ResourceDefinition resource)
    {
        var name = resource.HaproxyUnit ?? resource.Type;
        return name.EndsWith(UnitSuffix, StringComparison.Ordinal) ? name[..^UnitSuffix.Length] : name;
    }
}
