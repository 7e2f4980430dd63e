using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Collects the ping nodes of ha.cf and the ipfail setting.</summary>
internal sealed class PingDraft(
    HostFacts host, NodesDraft nodes, MediaDraft media, ValueCheck check, FileFindings findings)
{
    private const int MaxPingAddresses = 64;
    private const string PingAdvice =
        "use the IP address of a host that is always up, such as the gateway";

    private readonly List<(PingNode Node, DirectiveValue Value)> pingNodes = [];
    private readonly Dictionary<PingAddress, string> foundAt = [];
    private int ipfailLine;

    public ImmutableArray<PingNode> Nodes => [.. pingNodes.Select(static one => one.Node)];

    /// <summary>All configured names, including those that <see cref="Finish"/> drops.</summary>
    public ImmutableArray<string> Written { get; private set; } = [];

    public bool MovesGroups => ipfailLine > 0;

    public void Take(DirectiveValue value, bool ipv6)
    {
        if (ReadPing(value, ipv6) is { } address) Add(value, new PingNode(Printable(value.Text), [address]));
    }

    public void TakeGroup(DirectiveValue value)
    {
        var words = value.Text.Split([' ', '\t', ',', '\r', '\f'], StringSplitOptions.RemoveEmptyEntries);
        if (words.Length < 2)
        {
            check.Error(value, "a name and at least one address are required", "use `ping_group NAME ADDRESS ...`");
            return;
        }

        var addresses = ImmutableArray.CreateBuilder<PingAddress>();
        foreach (var word in words.Skip(1))
        {
            if (ReadPing(value with { Text = word }, ipv6: false) is { } address) addresses.Add(address);
        }

        if (addresses.Count > 0) Add(value, new PingNode(Printable(words[0]), addresses.ToImmutable()));
    }

    /// <summary>ipfail is built in, so no process is started.</summary>
    public void TakeIpfail(DirectiveValue value) => ipfailLine = value.Line;

    private void Add(DirectiveValue value, PingNode node)
    {
        if (pingNodes.Exists(one => one.Node.Name == node.Name))
        {
            check.Ignore(
                value, $"duplicate ping node {Quote(node.Name)} is ignored", "remove the duplicate");
            return;
        }

        pingNodes.Add((node, value));
        if (pingNodes.Sum(one => one.Node.Addresses.Length) > MaxPingAddresses)
            check.Error(value, $"more than {MaxPingAddresses} ping addresses are listed", "list only the gateways");
    }

    private PingAddress? ReadPing(DirectiveValue value, bool ipv6)
    {
        if (!ipv6 && IpText.TryParseV4(value.Text, out var v4)) return new(IpText.ShowV4(v4), IPv6: false);
        if (ipv6 && IpText.CanonicalV6(value.Text) is { } v6) return new(v6, IPv6: true);
        if (!MediaDraft.IsHostName(value.Text))
        {
            check.Error(value, $"unknown host {Quote(value.Text)}", PingAdvice);
            return null;
        }

        var named = new PingAddress(value.Text, ipv6);
        if ((ipv6 ? host.ResolveIPv6(value.Text) : host.ResolveIPv4(value.Text)) is { } found)
        {
            foundAt[named] = found;
            return named;
        }

        // The DNS server may come up after this node, so resolution is retried.
        findings.Passing(value.Line, value.Name,
            $"{Quote(value.Text)} does not currently resolve (the agent keeps retrying)", PingAdvice);
        return named;
    }

    /// <summary>Checks that the ping nodes are useful, and drops those that are cluster nodes.</summary>
    public void Finish()
    {
        Written = [.. pingNodes.Select(static one => one.Node.Name)];
        foreach (var (node, value) in pingNodes)
        {
            if (!node.Addresses.Any(IsOfCluster)) continue;
            check.WarnOnce(value.Line, value.Name,
                $"{Quote(node.Name)} is a cluster node, so pinging it does not test connectivity to the outside "
                    + "network", "use the gateway's address instead");
        }

        if (ipfailLine > 0 && pingNodes.Count == 0)
            check.WarnOnce(ipfailLine, "respawn",
                "ipfail has no effect because no ping nodes are configured",
                "add `ping ADDRESS` with the gateway's address, or remove this line");
        // Dropped on every node: a peer that cannot reach the pinged node would seem less connected than it.
        foreach (var (node, value) in pingNodes.ToList())
        {
            var others = node.Addresses.RemoveAll(IsOfCluster);
            if (others.Length == node.Addresses.Length) continue;
            pingNodes.Remove((node, value));
            if (!others.IsEmpty) pingNodes.Add((node with { Addresses = others }, value));
        }
    }

    private bool IsOfCluster(PingAddress address)
    {
        if (nodes.Contains(address.Host.ToLowerInvariant())) return true;
        var found = foundAt.GetValueOrDefault(address, address.Host);
        return host.IsOwnAddress(found) || media.All.OfType<UnicastMedium>().Any(medium => medium.Peer == found);
    }
}
