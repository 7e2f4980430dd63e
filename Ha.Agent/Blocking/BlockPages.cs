using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Blocking;

/// <summary>
/// The entries on the wire and on disk. Each has its prefix length, its address and the number of its terms, which
/// follow the first entry that has them. An IPv4 address of a long list therefore takes seven bytes.
/// </summary>
internal static class BlockPages
{
    /// <summary>A page ends with the entry that passes this size, because it travels on the heartbeat links.</summary>
    private const int PageBytes = 16 * 1024;

    /// <returns>Each page, and whether another follows.</returns>
    public static IEnumerable<(byte[] Page, bool HasMore)> Write(IEnumerable<BlockEntry> entries)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        var (numbers, address) = (new Dictionary<BlockTerms, int>(), new byte[16]);
        foreach (var (network, terms) in entries)
        {
            if (stream.Length >= PageBytes)
            {
                yield return (stream.ToArray(), true);
                stream.SetLength(0);
                numbers.Clear();
            }

            writer.Write(network.Length);
            writer.Write(network.IsIPv4);
            writer.Write(ClientConnection.WriteAddress(address, network.Address));
            var isNew = numbers.TryAdd(terms, numbers.Count);
            writer.Write7BitEncodedInt(numbers[terms]);
            if (!isNew) continue;
            writer.Write(terms.Stamp);
            writer.Write(terms.Until);
            writer.Write(terms.KeptUntil);
            writer.Write(terms.Actor);
            writer.Write(terms.Reason);
        }

        yield return (stream.ToArray(), false);
    }

    /// <summary>Null if the page is damaged.</summary>
    public static List<BlockEntry>? Read(byte[] page)
    {
        using var reader = new BinaryReader(new MemoryStream(page));
        var (entries, known) = (new List<BlockEntry>(), new List<BlockTerms>());
        Span<byte> room = stackalloc byte[16];
        try
        {
            while (reader.BaseStream.Position < page.Length)
            {
                var length = reader.ReadByte();
                var address = room[..(reader.ReadBoolean() ? 4 : 16)];
                reader.ReadExactly(address);
                var network = new BlockNetwork(ClientConnection.ReadAddress(address), length);
                var number = reader.Read7BitEncodedInt();
                if (number == known.Count)
                {
                    known.Add(new(reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64(), reader.ReadString(),
                        reader.ReadString()));
                }

                if (number < 0 || number >= known.Count || length > BlockNetwork.HostLength
                    || network.Widen(length) != network || network.Contains(BlockNetwork.AllIPv4)) return null;
                entries.Add(new(network, known[number]));
            }
        }
        catch (Exception damaged) when (damaged is IOException or FormatException)
        {
            return null;
        }

        return entries;
    }
}
