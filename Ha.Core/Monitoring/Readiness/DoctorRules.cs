using static Ha.Core.Catalog.DoctorMessages;

namespace Ha.Core.Monitoring.Readiness;

/// <param name="Settings">With the inspection of each node that has responded.</param>
/// <param name="Receivers">The enabled receivers, and whether a test or an alert has reached each.</param>
/// <param name="OpenEvents">The warnings and errors that still apply.</param>
public sealed record DoctorFacts(ClusterSnapshot Cluster, ClusterSettings Settings,
    ImmutableArray<(string Name, bool IsTested)> Receivers, int Administrators,
    ImmutableArray<JournalEntry> OpenEvents, ImmutableArray<AcknowledgedFinding> Acknowledgements);

/// <summary>Finds what a cluster lacks for production. Every client shows the result of this pure function.</summary>
public static class DoctorRules
{
    private const int MinConnections = 1000, MinTrackedConnections = 65_536;

    public static DoctorReport Of(DoctorFacts facts, DateTimeOffset now)
    {
        var cluster = facts.Cluster;
        var inspected = facts.Settings.Nodes.Where(static node => node.Inspection is not null)
            .ToDictionary(static node => node.Node, static node => node.Inspection!);
        List<string> silent = [.. cluster.Nodes.Select(static node => node.Name).Except(inspected.Keys)];
        DoctorFinding[] unknown = silent.Count == 0 ? []
            : [new("nodes", DoctorCheck.Firewall, FindingState.Unknown, DoctorNodesSilent(silent).Text)];
        DoctorFinding[] findings =
        [
            Receiver(facts.Receivers), Backup(facts.Settings, now), .. Witness(cluster),
            facts.Administrators > 0 ? Done(DoctorCheck.Administrator, DoctorHasAdministrator())
                : Open(DoctorCheck.Administrator, DoctorNoAdministrator(),
                    "ha-agent user add NAME --role administrator"),
            .. OrDone(Limits(inspected), Done(DoctorCheck.Limits, DoctorLimitsSuffice())),
            .. OrDone(FirewallFindings.Of(cluster, inspected), Done(DoctorCheck.Firewall, DoctorPortsOpen())),
            .. unknown, .. ConfigurationNotices.Of(cluster, facts.OpenEvents),
        ];
        return new([.. findings.Select(finding => Marked(finding, facts.Acknowledgements))]);

        IEnumerable<DoctorFinding> OrDone(IEnumerable<DoctorFinding> found, DoctorFinding done) =>
            silent.Count > 0 ? found : found.DefaultIfEmpty(done);
    }

    internal static DoctorFinding Open(DoctorCheck kind, Message message, string command) =>
        Done(kind, message) with { State = FindingState.Open, Command = command };

    private static DoctorFinding Marked(DoctorFinding finding, ImmutableArray<AcknowledgedFinding> all) =>
        finding.State == FindingState.Open && all.FirstOrDefault(known => known.Id == finding.Id) is { } intended
            ? finding with { State = FindingState.Acknowledged, Reason = intended.Reason } : finding;

    private static DoctorFinding Done(DoctorCheck kind, Message message) =>
        new(Message.CodeOf(kind.ToString()), kind, FindingState.Done, message.Text);

    private static DoctorFinding Receiver(ImmutableArray<(string Name, bool IsTested)> receivers) =>
        receivers.OrderByDescending(static receiver => receiver.IsTested).ToList() switch
        {
            [(var name, true), ..] => Done(DoctorCheck.Receiver, DoctorReceiverTested(name)),
            [var (name, _), ..] => Open(DoctorCheck.Receiver, DoctorReceiverUntested(name),
                $"ha-agent receiver test {CommandSyntax.Join(name)}"),
            _ => Open(DoctorCheck.Receiver, DoctorNoReceiver(),
                "ha-agent receiver add NAME --format slack --url-file FILE"),
        };

    private static DoctorFinding Backup(ClusterSettings settings, DateTimeOffset now)
    {
        var copying = settings.Nodes
            .Where(static node => node.Backups is { IsCopied: true, IsCopyLocal: false, IntervalSeconds: not null })
            .ToList();
        if (copying.Find(node => (now - node.Backups.CopiedAt)?.TotalSeconds <= 2 * node.Backups.IntervalSeconds)
            is { } recent) return Done(DoctorCheck.Backup, DoctorBackupCopied(recent.Node));
        return copying.Count > 0 ? Open(DoctorCheck.Backup, DoctorBackupCopyOverdue(), "ha-agent backup-schedule")
            : Open(DoctorCheck.Backup, DoctorNoBackupCopy(),
                "ha-agent backup-schedule --every 1d --copy-command 'rclone copy {file} REMOTE:PATH'");
    }

    private static DoctorFinding[] Witness(ClusterSnapshot cluster) => cluster switch
    {
        { Nodes.Length: 1 } => [],
        { Nodes.Length: 2, Arbiter: null, Fencing: null } =>
            [Open(DoctorCheck.Witness, DoctorNoWitness(), "ha-agent witness add HOST")],
        _ => [Done(DoctorCheck.Witness, DoctorPartitionDecided())],
    };

    private static IEnumerable<DoctorFinding> Limits(Dictionary<string, NodeInspection> inspected)
    {
        if (inspected.Values.SelectMany(static node => node.Limits).MinBy(static limit => limit.Connections)
            is { Connections: < MinConnections } low)
        {
            yield return Open(DoctorCheck.Limits, DoctorLowMaxconn(low.Connections, low.Path),
                $"ha-agent files edit {CommandSyntax.Join(low.Path)}") with { Id = "maxconn" };
        }

        foreach (var (node, host) in inspected)
        {
            if (host.ConntrackLimit is 0 or >= MinTrackedConnections) continue;
            // At boot, the setting exists only if the module is loaded.
            yield return Open(DoctorCheck.Limits, DoctorLowConntrack(node, host.ConntrackLimit),
                "echo nf_conntrack >/etc/modules-load.d/conntrack.conf && "
                + "sysctl -w net.netfilter.nf_conntrack_max=262144 >/etc/sysctl.d/90-conntrack.conf")
                with { Id = $"conntrack-{node}", Node = node };
        }
    }
}
