using Ha.Core.Configuration;
using Ha.Core.Model;

namespace Ha.Web.Model;

/// <summary>
/// The cluster configuration as JSON. Forms edit it in this form, so that they preserve what they do not know, such as
/// the fields of a newer version.
/// </summary>
public sealed class ConfigurationTree(JsonObject root)
{
    public const string Resources = "/resources";
    public const string Groups = "/groups";
    public const string Clones = "/clones";
    public const string Locations = "/locations";
    public const string Colocations = "/colocations";
    public const string Orders = "/orders";
    public const string Checks = "/checks";
    public const string Devices = "/fencing/devices";
    public const string VirtualIpType = "builtin:vip";

    public JsonObject Root => root;

    public bool IsFencingEnabled => root.TextAt("/fencing/enabled") is { } enabled
        ? enabled == "true" : Items(Devices).Count > 0;

    public JsonObject? Witness => root.At(WitnessSetup.Field) as JsonObject;

    /// <summary>Null if the stickiness decides.</summary>
    public bool? Failback => root.TextAt("/options/failback") is { } failback ? failback == "true" : null;

    public static string IdOf(JsonObject item) => item.TextAt("/id") ?? "";

    public static bool IsVirtualIp(JsonObject resource) => resource.TextAt("/type") == VirtualIpType;

    public static bool IsHaproxy(JsonObject resource) => resource.TextAt("/type") is HaproxyParameters.Type
        or "heartbeat:haproxy" or "lsb:haproxy" or "systemd:haproxy" or "systemd:haproxy.service";

    public ConfigurationTree Copy() => new(root.DeepClone().AsObject());

    public List<JsonObject> Items(string list) => root.ItemsAt(list);

    public JsonObject? Find(string list, string? id) => Items(list).Find(item => IdOf(item) == id);

    /// <summary>The name, with a number if a resource, constraint or check has it already.</summary>
    public string FreeId(string name)
    {
        var taken = new[] { Resources, Groups, Clones, Locations, Colocations, Orders, Checks }
            .SelectMany(Items).Select(IdOf).ToHashSet();
        return Enumerable.Range(2, taken.Count).Select(number => $"{name}-{number}").Prepend(name)
            .First(id => !taken.Contains(id));
    }

    /// <summary>The nodes that can be fenced neither by a device nor by the watchdog.</summary>
    public List<string> Unfenceable(IEnumerable<string> nodes) => root.At("/fencing/watchdog") is not null ? []
        : [.. nodes.Except(Items(Devices).SelectMany(static device => device.NamesAt("/plugs")))];

    /// <summary>The clones, groups and single resources that are placed as a whole, in resource order.</summary>
    public List<PlacementUnit> Units()
    {
        var groups = Items(Groups).SelectMany(static group => group.TextsAt("/members")
            .Select(member => (Member: member, Group: IdOf(group))))
            .ToLookup(static entry => entry.Member, static entry => entry.Group);
        var clones = Items(Clones).ToLookup(static clone => clone.TextAt("/resource"), IdOf);
        var locations = Items(Locations).ToLookup(static location => location.TextAt("/resource"));
        return [.. Items(Resources).GroupBy(resource => groups[IdOf(resource)].FirstOrDefault(IdOf(resource)))
            .Select(members =>
            {
                var clone = clones[members.Key].FirstOrDefault();
                var id = clone ?? members.Key;
                var ids = members.Select(IdOf).Prepend(members.Key).Prepend(id).ToHashSet();
                return new PlacementUnit(id, [.. members], ids, [.. ids.SelectMany(known => locations[known])])
                {
                    IsClone = clone is not null, IsGroup = clone is null && groups.Contains(IdOf(members.First())),
                };
            })];
    }
}

/// <summary>A clone, group or single resource that the cluster places as a whole.</summary>
/// <param name="Ids">All ids by which a constraint can refer to it or to a part of it.</param>
public sealed record PlacementUnit(
    string Id, List<JsonObject> Resources, HashSet<string> Ids, List<JsonObject> Locations)
{
    public bool IsClone { get; init; }

    public bool IsGroup { get; init; }

    /// <summary>Display names: addresses for virtual IPs, and ids otherwise.</summary>
    public ImmutableArray<string> Names => [.. Resources.Select(static resource =>
        (ConfigurationTree.IsVirtualIp(resource) ? resource.TextAt("/parameters/address") : null)
        ?? ConfigurationTree.IdOf(resource))];

    public string Title => FormText.Join(Names.Take(3)) + (Resources.Count > 3 ? ", …" : "");

    /// <summary>The locations that give a node a positive score, highest first.</summary>
    public List<JsonObject> Preferences => [.. Locations
        .Where(static location => location["node"] is not null && Score(location) > 0).OrderByDescending(Score)];

    public string? PreferredNode => Preferences.FirstOrDefault().TextAt("/node");

    private static int Score(JsonObject location) => location.TextAt("/score") is "INFINITY" ? int.MaxValue
        : int.TryParse(location.TextAt("/score"), out var score) ? score : 0;
}
