namespace Ha.Core.Compatibility.Keepalived;

/// <summary>Names the macvlans of one node as keepalived does: <c>vrrp.51</c>, then <c>vrrp1.51</c>.</summary>
internal sealed class MacvlanNames
{
    private readonly Dictionary<(string Parent, string Mac), string> names = [];

    public string Of(string parent, string mac, string? prefix, int routerId) => names.GetValueOrDefault((parent, mac))
        ?? (names[(parent, mac)] = Enumerable.Range(0, names.Count + 1)
            .Select(number => $"{prefix ?? "vrrp"}{(number == 0 ? "" : number)}.{routerId}")
            .First(name => !names.ContainsValue(name)));
}
