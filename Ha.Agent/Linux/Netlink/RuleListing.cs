using Ha.Agent.Linux.Interop;
using static Ha.Agent.Linux.Netlink.NetlinkMessage;

namespace Ha.Agent.Linux.Netlink;

/// <summary>How a host's firewall treats the packets for the host itself.</summary>
internal enum InputFilter
{
    None = 0,

    /// <summary>It does not ask whether the host has the destination address.</summary>
    ByAddress,

    /// <summary>It may drop a packet because the host lacks the destination address, as ufw does.</summary>
    ByAddressType,
}

/// <summary>Reads from nftables without running <c>nft</c>. Belongs to one thread.</summary>
internal sealed class RuleListing : IDisposable
{
    public const byte Inet = 1;

    private const ushort GetTables = 0xA01, GetChains = 0xA04, GetRules = 0xA07, GetElements = 0xA0D;
    private const ushort GetObjects = 0xA13;
    private const int Counter = 1, InputHook = 1;

    private const byte Netdev = 5;

    /// <summary>The families in which the agent has tables.</summary>
    private static readonly (byte Number, string Name)[] Families =
        [(Inet, "inet"), (3, "arp"), (Netdev, "netdev"), (10, "ip6")];

    private readonly NetlinkSocket socket = new(NetlinkSocket.Netfilter);

    /// <summary>Null if the kernel has no nftables.</summary>
    public List<TableName>? ListTables()
    {
        List<TableName> tables = [];
        var errno = socket.Exchange(socket.Begin(GetTables, NetlinkSocket.Dump, [0, 0, 0, 0]), body =>
        {
            foreach (var (number, family) in Families)
                if (number == body[0]) tables.Add(new(family, FindText(body[4..], 1)));
        });
        return errno == Errno.None ? tables : null;
    }

    /// <summary>A value that changes when a table or any of its rules is replaced; 0 if it has no rule.</summary>
    public long RevisionOf(TableName table)
    {
        var (rules, handle, family) = (0L, 0L, Array.Find(Families, known => known.Name == table.Family).Number);
        List(GetRules, family, table.Name, rule => rules += FindBigEndian(rule, 3));
        List(GetTables, family, table.Name, found => handle = FindBigEndian(found, 4));
        // The kernel itself deletes the netdev chain of an interface that is removed, such as a container's.
        return rules == 0 ? 0 : (family == Netdev ? 1 : rules) + (handle << 40);
    }

    /// <summary>The chains, counters and timeouts of a table, as nft names them.</summary>
    public List<string> PartsOf(string table)
    {
        List<string> parts = [];
        List(GetChains, Inet, table, chain => parts.Add($"chain {FindText(chain, 3)}"));
        List(GetObjects, Inet, table, found =>
            parts.Add($"{(FindBigEndian(found, 3) == Counter ? "counter" : "ct timeout")} {FindText(found, 2)}"));
        return parts;
    }

    public Dictionary<string, (long Packets, long Bytes)> CountersOf(string table)
    {
        Dictionary<string, (long, long)> counters = [];
        List(GetObjects, Inet, table, found =>
        {
            if (FindBigEndian(found, 3) != Counter) return;
            counters[FindText(found, 2)] = (FindBigEndian(Find(found, 4), 2), FindBigEndian(Find(found, 4), 1));
        });
        return counters;
    }

    /// <summary>The keys of a set.</summary>
    public List<byte[]> ElementsOf(string table, string set)
    {
        List<byte[]> keys = [];
        List(GetElements, Inet, table, found =>
        {
            for (var rest = Find(found, 3); Find(rest, 1) is { IsEmpty: false } element;
                rest = rest[(AttributeHeaderLength + element.Length)..])
                keys.Add(Find(Find(element, 1), 1).ToArray());
        }, set);
        return keys;
    }

    /// <summary>A value that changes with the rules and policies of other programs.</summary>
    public long ForeignRevision()
    {
        var revision = new HashCode();
        // A table's handle, a chain's policy and a rule's handle.
        ReadOnlySpan<(ushort, ushort)> attributes = [(GetTables, 4), (GetChains, 5), (GetRules, 3)];
        foreach (var (type, attribute) in attributes)
        {
            List(type, family: 0, table: null, found =>
            {
                if (!IsOwn(found)) revision.Add(FindBigEndian(found, attribute));
            });
        }

        return revision.ToHashCode();
    }

    /// <summary>An input chain filters if it has a rule or the policy drop, and is not one of the agent's.</summary>
    public InputFilter ReadInputFilter()
    {
        var (chains, filters, testsType) = (new HashSet<(string Table, string)>(), false, false);
        List(GetChains, family: 0, table: null, chain =>
        {
            if (FindBigEndian(Find(chain, 4), 1) != InputHook || IsOwn(chain)) return;
            chains.Add((FindText(chain, 1), FindText(chain, 3)));
            filters |= Find(chain, 5) is [0, 0, 0, 0];
        });
        if (chains.Count == 0) return InputFilter.None;
        // Docker and Kubernetes test the type in the table nat, which drops nothing.
        var tables = chains.Select(static chain => chain.Table).Except(["nat"]).ToHashSet(StringComparer.Ordinal);
        List(GetRules, family: 0, table: null, rule =>
        {
            filters |= chains.Contains((FindText(rule, 1), FindText(rule, 2)));
            testsType |= tables.Contains(FindText(rule, 1)) && TestsAddressType(Find(rule, 4));
        });
        return !filters ? InputFilter.None : testsType ? InputFilter.ByAddressType : InputFilter.ByAddress;
    }

    public void Dispose() => socket.Dispose();

    private static bool IsOwn(ReadOnlySpan<byte> part) => FindText(part, 1).StartsWith("ha_", StringComparison.Ordinal);

    private static bool TestsAddressType(ReadOnlySpan<byte> expressions)
    {
        const int Destination = 2; // NFTA_FIB_F_DADDR
        while (Find(expressions, 1) is { IsEmpty: false } first)
        {
            var kind = FindText(first, 1);
            var data = Find(first, 2);
            if ((kind == "match" && FindText(data, 1) == "addrtype")
                || (kind == "fib" && (FindBigEndian(data, 3) & Destination) != 0)) return true;
            expressions = expressions[(AttributeHeaderLength + first.Length)..];
        }

        return false;
    }

    // The first attribute of each kind of object names its table.
    private void List(ushort type, byte family, string? table, NetlinkReader read, string? set = null)
    {
        var request = socket.Begin(type, NetlinkSocket.Dump, [family, 0, 0, 0]);
        if (table is not null) request.AddText(1, table);
        if (set is not null) request.AddText(2, set);
        var errno = socket.Exchange(request, body =>
        {
            if (table is null || FindText(body[4..], 1) == table) read(body[4..]);
        });
        if (errno != Errno.None) throw new NetlinkException($"cannot read the nftables rules: {Errno.Text(errno)}");
    }
}
