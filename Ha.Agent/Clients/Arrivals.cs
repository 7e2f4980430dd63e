using System.Buffers.Text;

namespace Ha.Agent.Clients;

/// <summary>
/// Whether a client may have connected to this host, by the kernel's counters of TCP. To list connections the kernel
/// walks its whole table, however empty: milliseconds, and most of what a node without clients would cost.
/// </summary>
/// <remarks>Belongs to one thread, and tells of that thread's network.</remarks>
internal sealed class Arrivals
{
    // Places in the line of TCP, which has the order of RFC 1213.
    private const int PassiveOpens = 5;
    private const int CurrentlyEstablished = 8;

    private readonly byte[] text = new byte[8192];
    private long? accepted;

    /// <summary>False when nobody who has come since the last question can be connected still.</summary>
    public bool AnyNew()
    {
        var line = ReadLine();
        var before = accepted;
        accepted = Number(line, PassiveOpens);
        return accepted is null || (accepted != before && Number(line, CurrentlyEstablished) != 0);
    }

    private static long? Number(ReadOnlySpan<byte> line, int place)
    {
        foreach (var word in line.Split((byte)' '))
        {
            if (place-- == 0) return Utf8Parser.TryParse(line[word], out long number, out _) ? number : null;
        }

        return null;
    }

    private ReadOnlySpan<byte> ReadLine()
    {
        try
        {
            using var file = File.OpenHandle("/proc/thread-self/net/snmp");
            var all = text.AsSpan(0, RandomAccess.Read(file, text, 0));
            var title = "\nTcp: "u8;
            return all.LastIndexOf(title) is >= 0 and var at ? all[(at + title.Length)..] : [];
        }
        catch (Exception hidden) when (hidden is IOException or UnauthorizedAccessException)
        {
            return []; // then anybody may have come
        }
    }
}
