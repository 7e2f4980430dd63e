using System.Buffers.Binary;
using System.Net;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A set of IPv4 and IPv6 addresses, whichever networks it was written as.</summary>
internal sealed class AddressSet
{
    public static readonly AddressSet None = Of([]), All = Of(["0.0.0.0/0", "::/0"]);

    private static readonly Block Mapped = new(IsV6: true, 0xffff_0000_0000UL, 0xffff_ffff_ffffUL);

    // In ascending order, and without overlaps.
    private readonly List<Block> blocks;

    private AddressSet(List<Block> blocks) => this.blocks = blocks;

    public bool IsEmpty => blocks.Count == 0;

    public bool IsAll => All.Except(this).IsEmpty;

    /// <summary>Its addresses as networks in CIDR notation.</summary>
    public IEnumerable<string> Networks =>
        blocks.SelectMany(static block => block.Split()).Select(static block => block.Show());

    public static AddressSet Of(IEnumerable<string> networks) => Merge(networks.Select(Block.Parse));

    /// <summary>
    /// The same networks for an allow list of HAProxy, which also compares an IPv4 client as <c>::ffff:a.b.c.d</c>.
    /// An IPv6 network around that range, such as <c>::/0</c>, would admit all of IPv4.
    /// </summary>
    public static ImmutableArray<string> WithoutMappedIpv4(ImmutableArray<string> networks) =>
    [
        .. networks.SelectMany(static network => Block.Parse(network) is { IsV6: true } block
            && block.First < Mapped.First && block.Last >= Mapped.Last
                ? new AddressSet([block]).Except(new([Mapped])).Networks : [network]),
    ];

    public AddressSet Union(AddressSet other) => Merge(blocks.Concat(other.blocks));

    private static AddressSet Merge(IEnumerable<Block> unordered)
    {
        List<Block> merged = [];
        foreach (var block in unordered.OrderBy(static block => block.IsV6).ThenBy(static block => block.First))
        {
            if (merged is not [.., var last] || last.EndsBefore(block)) merged.Add(block);
            else merged[^1] = last with { Last = UInt128.Max(last.Last, block.Last) };
        }

        return new(merged);
    }

    public AddressSet Except(AddressSet other)
    {
        var (kept, next) = (new List<Block>(), 0);
        foreach (var block in blocks)
        {
            while (next < other.blocks.Count && other.blocks[next].EndsBefore(block)) next++;
            var rest = block;
            for (var at = next; rest is not null && at < other.blocks.Count && !rest.EndsBefore(other.blocks[at]); at++)
            {
                var hole = other.blocks[at];
                if (hole.First > rest.First) kept.Add(rest with { Last = hole.First - 1 });
                rest = hole.Last < rest.Last ? rest with { First = hole.Last + 1 } : null;
            }

            if (rest is not null) kept.Add(rest);
        }

        return new(kept);
    }

    public AddressSet Intersect(AddressSet other) => Except(Except(other));

    public override string ToString() => IsAll ? "any address"
        : NameList.Of(blocks.ConvertAll(static block => block.Show())).Text;

    private sealed record Block(bool IsV6, UInt128 First, UInt128 Last)
    {
        private int Bytes => IsV6 ? 16 : 4;

        public static Block Parse(string text)
        {
            var network = ForwardedService.ParseNetwork(text);
            var bytes = network.BaseAddress.GetAddressBytes();
            var address = bytes.Aggregate(UInt128.Zero, static (value, next) => (value << 8) | next);
            var hostBits = (bytes.Length * 8) - network.PrefixLength;
            var hosts = hostBits == 0 ? UInt128.Zero : UInt128.MaxValue >> (128 - hostBits);
            return new(IsV6: bytes.Length > 4, address & ~hosts, address | hosts);
        }

        public bool EndsBefore(Block other) => IsV6 == other.IsV6 ? Last < other.First : other.IsV6;

        /// <summary>From the start, the largest aligned parts.</summary>
        public IEnumerable<Block> Split()
        {
            for (var first = First; ;)
            {
                var hosts = UInt128.MaxValue;
                while ((first & hosts) != 0 || hosts > Last - first) hosts >>= 1;
                yield return new(IsV6, first, first + hosts);
                if (first + hosts == Last) yield break;
                first += hosts + 1;
            }
        }

        public string Show()
        {
            var hosts = Last - First;
            return First == Last ? Show(First)
                : (hosts & unchecked(hosts + 1)) != 0 || (First & hosts) != 0 ? $"{Show(First)} to {Show(Last)}"
                : $"{Show(First)}/{(Bytes * 8) - (int)UInt128.PopCount(hosts)}";
        }

        private string Show(UInt128 address)
        {
            var bytes = new byte[16];
            BinaryPrimitives.WriteUInt128BigEndian(bytes, address);
            return $"{new IPAddress(bytes.AsSpan(bytes.Length - Bytes))}";
        }
    }
}
