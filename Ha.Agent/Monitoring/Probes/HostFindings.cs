using Ha.Agent.Linux.Hosting;
using Ha.Agent.Monitoring.Incidents;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Finds the faults of this host that block changes or drop clients, while all resources still run.</summary>
/// <param name="directories">Where the cluster writes its state and its services' files.</param>
/// <param name="incidents">Is written every second, and so shows a disk that hangs.</param>
internal sealed class HostFindings(string node, Func<IEnumerable<string>> directories, IncidentFile incidents)
{
    private const int MinFreeBytes = 256 << 10, MaxTrackedPercent = 95;

    private static readonly TimeSpan MaxWrite = TimeSpan.FromSeconds(10);

    /// <summary>The directory of the kernel's connection tracking settings.</summary>
    public string Netfilter { get; init; } = ConntrackUsage.Settings;

    public IEnumerable<ServiceFinding> Find()
    {
        // Further calls could hang on the same disk.
        if (incidents.PendingWrite > MaxWrite)
        {
            yield return Finding(
                ServiceFinding.DiskStalled, HostMessages.HostDiskStalled(node), HostMessages.HostCheckDisk(node));
        }
        else if (directories().FirstOrDefault(IsFull) is { } full)
        {
            yield return Finding(
                ServiceFinding.DiskFull, HostMessages.HostDiskFull(node, full), HostMessages.HostFreeSpace(node));
        }

        if (ConntrackUsage.Read(Netfilter) is var table && table.Reaches(MaxTrackedPercent))
        {
            yield return Finding(ServiceFinding.ConntrackFull,
                HostMessages.HostConntrackFull(node, table.Limit), HostMessages.HostRaiseConntrackLimit(node));
        }
    }

    private static bool IsFull(string directory) => Directory.Exists(directory)
        && FileErrors.OrDefault(() => new DriveInfo(directory).AvailableFreeSpace < MinFreeBytes);

    private ServiceFinding Finding(string kind, Message problem, Message remedy) =>
        new(node, node, kind, problem.Text, remedy.Text);
}
