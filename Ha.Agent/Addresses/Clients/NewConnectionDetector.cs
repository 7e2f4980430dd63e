using System.Buffers.Text;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Detects possible new clients from the kernel's TCP counters. Listing connections walks the kernel's whole table even
/// if it is empty, which takes milliseconds and would dominate an idle node's cost.
/// </summary>
/// <remarks>Belongs to one thread, and observes that thread's network namespace.</remarks>
internal sealed class NewConnectionDetector : IDisposable
{
    // Columns of the TCP line, in the order of RFC 1213.
    private const int PassiveOpens = 5;
    private const int CurrentlyEstablished = 8;

    private readonly KernelFile counters = new("/proc/thread-self/net/snmp", 8192);
    private readonly KernelFile trackedConnections = KernelFile.TrackedConnections();
    private long? accepted;
    private long tracked;

    /// <summary>False if no connection accepted after the previous call can still be open.</summary>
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

    // Empty if the file is hidden; new clients must then be assumed.
    private ReadOnlySpan<byte> ReadLine()
    {
        var all = counters.Read();
        var title = "\nTcp: "u8;
        return all.LastIndexOf(title) is >= 0 and var at ? all[(at + title.Length)..] : [];
    }
}
