using System.Diagnostics;
using System.IO.MemoryMappedFiles;
using Ha.Lab.Hosts;

namespace Ha.Lab.Probing;

/// <summary>The running probe on the client: a new connection to the virtual address every few milliseconds.</summary>
public sealed unsafe class Probe : IDisposable
{
    /// <summary>Pace of the probe when nothing else is said.</summary>
    public static readonly TimeSpan DefaultInterval = TimeSpan.FromMilliseconds(5);

    private readonly Process process;
    private readonly string path;
    private readonly MemoryMappedFile file;
    private readonly MemoryMappedViewAccessor view;
    private readonly ProbeHeader* header;
    private readonly ProbeRecord* records;
    private bool disposed;

    /// <summary>Starts asking from the lab's client.</summary>
    /// <param name="lab">The lab.</param>
    /// <param name="interval">Pace; null: <see cref="DefaultInterval"/>.</param>
    /// <param name="duration">It ends by itself after this time; null: 10 minutes.</param>
    /// <param name="timeoutMs">When an answer is too late to count.</param>
    /// <param name="port">The port of the virtual IP.</param>
    /// <param name="host">The Host header.</param>
    /// <param name="address">The virtual IP; null: that of the lab's topology.</param>
    /// <param name="client">Null: the lab's client.</param>
    public Probe(Laboratory lab, TimeSpan? interval = null, TimeSpan? duration = null, int timeoutMs = 200,
        int port = 80, string host = "vip", string? address = null, LabHost? client = null)
    {
        var pace = interval ?? DefaultInterval;
        var capacity = (long)((duration ?? TimeSpan.FromMinutes(10)) / pace) + 1;
        path = Path.Combine(lab.Folder, $"probe-{Guid.NewGuid():N}");
        using (var made = File.Create(path))
        {
            made.SetLength(sizeof(ProbeHeader) + capacity * sizeof(ProbeRecord));
        }
        file = MemoryMappedFile.CreateFromFile(path, FileMode.Open);
        view = file.CreateViewAccessor();
        byte* memory = null;
        view.SafeMemoryMappedViewHandle.AcquirePointer(ref memory);
        header = (ProbeHeader*)memory;
        records = (ProbeRecord*)(memory + sizeof(ProbeHeader));
        client ??= lab.Client;
        process = client.Start(Command.Self("probe", address ?? lab.Topology.VirtualAddress, port.ToString(),
            ((long)pace.TotalMicroseconds).ToString(), timeoutMs.ToString(), capacity.ToString(), path, host));
        LabClock.WaitUntil(() => Count > 0, TimeSpan.FromSeconds(60), () => "the probe client did not start");
    }

    /// <summary>Requests ended so far.</summary>
    public long Count => Volatile.Read(ref header->Count);

    /// <summary>When the service last answered; 0: never.</summary>
    public long LastAnswer => Volatile.Read(ref header->LastAnswer);

    /// <summary>When a request last failed; 0: never.</summary>
    public long LastFailure => Volatile.Read(ref header->LastFailure);

    /// <summary>Which node answered last; empty: none yet.</summary>
    public string LastNode => header->LastNode == 0 ? "" : "s" + header->LastNode;

    /// <summary>Everything recorded so far.</summary>
    public ProbeRecording Recording
    {
        get
        {
            var count = Count;
            var copy = new ProbeRecord[count];
            for (long i = 0; i < count; i++)
            {
                copy[i] = records[i];
            }
            return new ProbeRecording(copy);
        }
    }

    /// <summary>
    /// Holes between answers of at least this length that ended after an instant. Reads only what is newer.
    /// </summary>
    public IReadOnlyList<Outage> OutagesSince(long from, double leastMs)
    {
        var found = new List<Outage>();
        long later = 0;
        for (var i = Count - 1; i >= 0; i--)
        {
            if (!records[i].IsAnswered)
            {
                continue;
            }
            if (later != 0 && LabClock.Milliseconds(records[i].End, later) >= leastMs)
            {
                found.Insert(0, new Outage(records[i].End, later));
            }
            later = records[i].End;
            if (later <= from)
            {
                break;
            }
        }
        return found;
    }

    /// <summary>Waits until this node serves: its answers come, and for a while nothing failed.</summary>
    public void WaitUntilServedBy(LabHost node, TimeSpan limit, TimeSpan? calm = null)
    {
        var quiet = (long)((calm ?? TimeSpan.FromMilliseconds(300)).TotalMilliseconds * 1e6);
        LabClock.WaitUntil(
            () => LastNode == node.Name && LabClock.Now - LastFailure > quiet && LabClock.Now - LastAnswer < quiet,
            limit,
            () => $"{node.Name} is not serving: last response from '{LastNode}' " +
                $"{LabClock.Milliseconds(LastAnswer, LabClock.Now):0} ms ago, last failure " +
                $"{LabClock.Milliseconds(LastFailure, LabClock.Now):0} ms ago");
    }

    /// <summary>
    /// Waits until this node has answered after an instant. It may have given the service back already: on a busy
    /// machine that takes no longer than a look here.
    /// </summary>
    public void WaitUntilAnsweredBy(LabHost node, long since, TimeSpan limit) => LabClock.WaitUntil(
        () =>
        {
            for (var i = Count - 1; i >= 0 && records[i].End > since; i--)
            {
                if (records[i].IsAnswered && records[i].Node == node.Name)
                {
                    return true;
                }
            }

            return false;
        },
        limit, () => $"{node.Name} has not responded");

    /// <inheritdoc/>
    public void Dispose()
    {
        if (disposed)
        {
            return;
        }
        disposed = true;
        header->Stop = 1;
        if (!process.WaitForExit(TimeSpan.FromSeconds(20)))
        {
            process.Kill();
        }
        process.Dispose();
        view.SafeMemoryMappedViewHandle.ReleasePointer();
        view.Dispose();
        file.Dispose();
        File.Delete(path);
    }
}
