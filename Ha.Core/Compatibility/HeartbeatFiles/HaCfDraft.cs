using Ha.Core.Configuration;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// The state of parsing ha.cf. Each part collects its directives, and runs the checks that need the whole file at the
/// end.
/// </summary>
internal sealed class HaCfDraft
{
    private readonly FileFindings findings;

    public HaCfDraft(string localNode, HostFacts host, FileFindings findings)
    {
        this.findings = findings;
        Check = new ValueCheck(findings);
        Timing = new TimingDraft(Check, findings);
        Nodes = new NodesDraft(localNode, Check, findings);
        Media = new MediaDraft(host, Check, findings);
        Serial = new SerialDraft(host, Media, Check, findings);
        Ping = new PingDraft(host, Nodes, Media, Check, findings);
        Programs = new ProgramsDraft(host, Ping, Check, findings);
        Fencing = new FencingDraft(host, Check, findings);
        Management = new ManagementDraft(Check, findings);
        Logs = new LogsDraft(Check, findings);
    }

    public ValueCheck Check { get; }

    public TimingDraft Timing { get; }

    public NodesDraft Nodes { get; }

    public MediaDraft Media { get; }

    public SerialDraft Serial { get; }

    public PingDraft Ping { get; }

    public ProgramsDraft Programs { get; }

    public FencingDraft Fencing { get; }

    public ManagementDraft Management { get; }

    public LogsDraft Logs { get; }

    public string MessageFormat { get; set; } = "classic";

    public int HopFudge { get; set; } = 1;

    public string GenerationMethod { get; set; } = "file";

    public string UuidFrom { get; set; } = "file";

    public string ClusterName { get; set; } = "linux-ha";

    public bool Realtime { get; set; } = true;

    public int RealtimePriority { get; set; } = 1;

    public int? ArpRate { get; set; }

    public void Take(HaCfDirective directive, DirectiveValue value)
    {
        var before = Check.LineOf(value.Name);
        var isRepeated = before > 0 && directive.Repeat != Repetition.List;
        var earlier = before == value.Line ? "earlier on this line" : $"on line {before}";
        if (isRepeated && directive.Repeat == Repetition.Once)
        {
            Check.Error(value, $"the directive appears more than once (first {earlier})", "keep only one");
            return;
        }

        if (directive.Standing != DirectiveSupport.ActedOn)
            Check.WarnOnce(value.Line, value.Name, directive.Problem, directive.Advice);
        Check.Begin(value);
        directive.Apply(this, value);
        if (isRepeated && !Check.IsIgnored)
            findings.Warning(value.Line, value.Name, $"this value overrides the one {earlier}", "keep only one");
    }

    /// <summary>Runs the checks that need the whole file.</summary>
    /// <returns>The configuration; null when there are errors.</returns>
    public HaCf? Finish()
    {
        Timing.Finish();
        Nodes.Finish();
        Media.Finish();
        Ping.Finish();
        Serial.Finish(Timing);
        Management.Finish();
        Logs.Finish();
        if (findings.HasErrors) return null;
        return new HaCf
        {
            Keepalive = Timing.Keepalive,
            Deadtime = Timing.Deadtime,
            Warntime = Timing.Warntime,
            Initdead = Timing.Initdead,
            Nodes = Nodes.All,
            Media = Media.All,
            AutoFailback = Management.Failback ?? AutoFailback.Legacy,
            Log = Logs.Settings,
            Realtime = Realtime,
            RealtimePriority = RealtimePriority,
            ArpRate = ArpRate,
            Packets = new PacketSettings
            {
                InnerAuth = MessageFormat == "classic",
                HopFudge = HopFudge,
                MaxRetransmitDelay = TimeSpan.FromMilliseconds((long)Timing.MaxRetransmitDelay),
            },
            GenerationFromTime = GenerationMethod == "time",
            UuidFromNodeName = UuidFrom == "nodename",
            ClusterName = ClusterName,
            PingNodes = Ping.Nodes,
            PingNames = Ping.Written,
            Deadping = Timing.Deadping,
            MovesByConnectivity = Ping.MovesGroups,
            Watchdog = Fencing.Watchdog,
            Programs = Programs.All,
            Variables = Programs.Variables,
            Stonith = Fencing.Stonith,
        };
    }
}
