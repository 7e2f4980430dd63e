using System.Buffers.Text;
using Ha.Agent.Netlink;

namespace Ha.Agent.Clients;

/// <summary>
/// Whether a client may have connected to this host, by the kernel's counters of TCP. To list connections the kernel
/// walks its whole table, however empty: milliseconds, and most of what a node without clients would cost.
/// </summary>
/// <remarks>Belongs to one thread, and tells of that thread's network.</remarks>
internal sealed class Arrivals : IDisposable
{
    // Places in the line of TCP, which has the order of RFC 1213.
    private const int PassiveOpens = 5;
    private const int CurrentlyEstablished = 8;

    private readonly KernelFile counters = new("/proc/thread-self/net/snmp", 8192);
    private readonly KernelFile trackedConnections = KernelFile.TrackedConnections();
    private long? accepted;
    private long tracked;

    /// <summary>False when nobody who has come since the last question can be connected still.</summary>
    public bool AnyNew()
    {
        var line = ReadLine();
        var before = (accepted, tracked);
        // A connection to a container changes no TCP counter of the host.
        (accepted, tracked) = (Number(line, PassiveOpens), trackedConnections.ReadNumber());
        return accepted is null || tracked != before.tracked
            || (accepted != before.accepted && Number(line, CurrentlyEstablished) != 0);
    }

    public void Dispose()
    {
        counters.Dispose();
        trackedConnections.Dispose();
    }

    private static long? Number(ReadOnlySpan<byte> line, int place)
    {
        foreach (var word in line.Split((byte)' '))
        {
            if (place-- == 0) return Utf8Parser.TryParse(line[word], out long number, out _) ? number : null;
        }

        return null;
    }

    // Empty when the file is hidden: then anybody may have come.
    private ReadOnlySpan<byte> ReadLine()
    {
        var all = counters.Read();
        var title = "\nTcp: "u8;
        return all.LastIndexOf(title) is >= 0 and var at ? all[(at + title.Length)..] : [];
    }
}
