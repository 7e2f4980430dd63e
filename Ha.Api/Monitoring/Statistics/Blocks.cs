namespace Ha.Api.Monitoring.Statistics;

/// <summary>
/// Encodes a table as blocks that each fill a database page, so that a series reads one page per frame. Rows are sorted
/// by subject. Each has the length of the prefix shared with the previous id, the rest of the id, a bit mask of its
/// non-zero amounts, and those amounts as variable-length integers.
/// </summary>
internal static class Blocks
{
    private const int TargetBytes = 3800;

    public static List<byte[]> Encode(AmountTable table)
    {
        List<byte[]> blocks = [];
        using var block = new MemoryStream();
        using var writer = new BinaryWriter(block);
        var previous = "";
        foreach (var subject in table.Keys.Order(StringComparer.Ordinal))
        {
            if (block.Length >= TargetBytes)
            {
                blocks.Add(block.ToArray());
                block.SetLength(0);
                previous = "";
            }

            var shared = subject.AsSpan().CommonPrefixLength(previous);
            writer.Write7BitEncodedInt(shared);
            writer.Write(subject[shared..]);
            Write(writer, table[subject]);
            previous = subject;
        }

        if (block.Length > 0) blocks.Add(block.ToArray());
        return blocks;
    }

    /// <summary>The first subject of a block; null if the block is malformed.</summary>
    public static string? FirstSubject(byte[] block)
    {
        string? first = null;
        return Read(block, subject =>
        {
            first ??= subject;
            return null;
        }) ? first : null;
    }

    /// <summary>Adds the rows in a range to a table. A malformed row ends the block.</summary>
    public static void AddTo(AmountTable table, byte[] block, SubjectRange range) => Read(block, subject =>
        string.CompareOrdinal(subject, range.First) >= 0 && string.CompareOrdinal(subject, range.Last) <= 0
            ? table.Of(subject) : null);

    private static void Write(BinaryWriter writer, Amounts amounts)
    {
        var mask = 0;
        for (var i = 0; i < Amounts.Count; i++) mask |= amounts[(Amount)i] == 0 ? 0 : 1 << i;
        writer.Write7BitEncodedInt(mask);
        for (var i = 0; i < Amounts.Count; i++)
        {
            if (amounts[(Amount)i] is not 0 and var value) writer.Write7BitEncodedInt64(value);
        }
    }

    private static bool Read(byte[] block, Func<string, Amounts?> targetOf)
    {
        using var reader = new BinaryReader(new MemoryStream(block));
        try
        {
            for (var subject = ""; reader.BaseStream.Position < block.Length;)
            {
                subject = string.Concat(subject.AsSpan(0, reader.Read7BitEncodedInt()), reader.ReadString());
                var target = targetOf(subject);
                for (var mask = reader.Read7BitEncodedInt(); mask != 0; mask &= mask - 1)
                {
                    var (index, value) = (int.TrailingZeroCount(mask), reader.Read7BitEncodedInt64());
                    // A later version may send further amounts.
                    if (target is not null && index < Amounts.Count) target[(Amount)index] += value;
                }
            }

            return true;
        }
        catch (Exception error) when (error is IOException or FormatException or ArgumentOutOfRangeException)
        {
            return false;
        }
    }
}
