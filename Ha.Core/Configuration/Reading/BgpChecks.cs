using Ha.Core.Configuration.Routing;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Checks the BGP neighbors and the addresses that they learn. What concerns a node is only a warning, so that nodes
/// can be added and removed.
/// </summary>
internal sealed class BgpChecks(ConfigurationDocument document, DocumentNames names)
{
    private const string Neighbors = "/bgp/neighbors";

    private readonly DocumentFindings findings = names.Findings;

    public void Run()
    {
        if (document.Bgp is not { } bgp) return;
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (index, neighbor) in bgp.Neighbors.Index()) Check(Pointer.To(Neighbors, index), neighbor, seen);

        var routed = document.Resources.Index().Where(static entry => entry.Item.Type == VipParameters.Type
            && entry.Item.Parameters.GetValueOrDefault(VipParameters.Interface) == VirtualIp.Loopback).ToList();
        if (routed.Count == 0)
        {
            findings.Warning("/bgp", "no virtual IP is announced",
                "give a virtual IP the parameters `\"interface\": \"lo\"` and `\"prefix\": \"32\"`");
        }

        foreach (var (index, vip) in routed) Check($"/resources/{index}/parameters", vip.Parameters, bgp);
    }

    private void Check(string at, BgpNeighbor neighbor, HashSet<string> seen)
    {
        var address = neighbor.Address;
        if (address.Length == 0) return;
        if (IpText.Canonical(address) != address || address.StartsWith("fe80:", StringComparison.Ordinal))
        {
            findings.Error(at + "/address", $"{Quote(address)} is not an IP address in canonical form, or link-local",
                "use the router's IPv4 or global IPv6 address, such as `\"10.1.0.1\"`");
        }
        else if (!seen.Add(address))
        {
            findings.Error(at + "/address", $"{Quote(address)} is listed twice", "list it once, with all its nodes");
        }

        foreach (var node in neighbor.Nodes.Except(names.Nodes).Where(static node => node.Length > 0))
            findings.Warning(at + "/nodes", $"{Quote(node)} is no node of the cluster", "correct it, or add the node");
    }

    private void Check(string at, ImmutableSortedDictionary<string, string> vip, ConfiguredBgp bgp)
    {
        if (IpText.Canonical(vip.GetValueOrDefault(VipParameters.Address, "")) is not { } address) return;
        var prefix = NodeRouting.PrefixOf(address);
        if ($"{address}/{vip.GetValueOrDefault(VipParameters.Prefix)}" != prefix)
        {
            findings.Error(at, "a routed virtual IP must be a single address",
                $"use `\"prefix\": \"{prefix.Split('/')[1]}\"`");
        }

        if (findings.HasErrors) return;
        var usable = bgp.Neighbors.Where(neighbor => IpText.IsV6(neighbor.Address) == IpText.IsV6(address)).ToList();
        foreach (var node in names.Nodes.Where(node =>
            !usable.Exists(neighbor => neighbor.Nodes.IsEmpty || neighbor.Nodes.Contains(node))))
        {
            findings.Warning(Neighbors, $"node {node} has no neighbor for {address}, so it cannot take that address",
                $"add a neighbor with an {(IpText.IsV6(address) ? "IPv6" : "IPv4")} address for {node}");
        }
    }
}
