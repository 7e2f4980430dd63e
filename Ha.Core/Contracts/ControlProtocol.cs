using System.Diagnostics.CodeAnalysis;

namespace Ha.Core.Contracts;

/// <summary>
/// The agent's control protocol on its unix socket <c>RUNTIME-DIR/agent.sock</c> (mode 0660, group <c>ha</c>): one JSON
/// object a line in UTF-8. The client sends <see cref="ControlRequest"/>s; the agent answers each with a
/// <see cref="ControlReply"/> of the same id, and sends <see cref="ControlPush"/>es to subscribers. A line longer than
/// <see cref="MaxLineBytes"/> ends the connection.
/// </summary>
public static class ControlProtocol
{
    /// <summary>
    /// Longest line either side may send, in bytes: a configuration of 4 MiB in base64 fits.
    /// </summary>
    public const int MaxLineBytes = 6 * 1024 * 1024;

    /// <summary>Largest page of <see cref="ControlMethod.Events"/>.</summary>
    public const int MaxEventsPage = 500;

    /// <summary>Time between two <see cref="AlivePush"/>es to a subscriber.</summary>
    public static readonly TimeSpan AliveInterval = TimeSpan.FromSeconds(1);

    /// <summary>File name of the socket in the runtime directory.</summary>
    public const string SocketName = "agent.sock";
}

/// <summary>One request on the control socket.</summary>
public sealed record ControlRequest()
{
    /// <summary>The first request of a connection.</summary>
    [SetsRequiredMembers]
    public ControlRequest(ControlMethod method) : this() => (Id, Method) = (1, method);

    /// <summary>Chosen by the client, returned in the reply.</summary>
    public required long Id { get; init; }

    /// <summary>What is asked.</summary>
    public required ControlMethod Method { get; init; }

    /// <summary>
    /// For events and subscribe: the journal position after which to begin; 0 is before the oldest kept, a negative one
    /// counts from the newest (-10: the newest ten). After the newest there are no events; subscribing there is
    /// rejected, because the journal must have been recreated.
    /// </summary>
    public long? After { get; init; }

    /// <summary>For events: at most this many, 1 to <see cref="ControlProtocol.MaxEventsPage"/>.</summary>
    public int? Limit { get; init; }

    /// <summary>For haproxyReload and results: id of the resource.</summary>
    public string? Resource { get; init; }

    /// <summary>For drill.</summary>
    public DrillRequest? Drill { get; init; }

    /// <summary>For backup.</summary>
    public BackupRequest? Backup { get; init; }

    /// <summary>On whose behalf a change is made; null: the user at the other end of the socket.</summary>
    public string? Actor { get; init; }

    /// <summary>For power: name of the node.</summary>
    public string? Node { get; init; }

    /// <summary>For resourceAgents and fenceAgents: the agent to describe; null lists them.</summary>
    public string? Agent { get; init; }

    /// <summary>For testFenceDevice.</summary>
    public FenceDeviceTest? Device { get; init; }

    /// <summary>For command.</summary>
    public OperatorCommand? Command { get; init; }

    /// <summary>For alertSender.</summary>
    public AlertSender? AlertSender { get; init; }

    /// <summary>For files.</summary>
    public FileRequest? Files { get; init; }

    /// <summary>For services.</summary>
    public ServiceRequest? Services { get; init; }

    /// <summary>For sendUrlTest.</summary>
    public UrlTest? UrlTest { get; init; }

    /// <summary>For certificates.</summary>
    public CertificateRequestMessage? Certificates { get; init; }

    /// <summary>For appliance.</summary>
    public ApplianceRequest? Appliance { get; init; }

    /// <summary>For importNpm.</summary>
    public NpmUpload? Npm { get; init; }

    /// <summary>For blocks.</summary>
    public BlockCall? Blocks { get; init; }

    /// <summary>For settings.</summary>
    public SettingsRequest? Settings { get; init; }

    /// <summary>For differences and conflicts: whether they show passwords, keys, header values and raw lines.
    /// </summary>
    public bool? WithSecrets { get; init; }

    /// <summary>For command and services: accepts the risks of the change. It is not passed to other nodes.</summary>
    public Confirmation? Confirmation { get; init; }

    /// <summary>For files, services and certificates: proceeds even if a site would get worse.</summary>
    public bool? Force { get; init; }

    /// <summary>For tell.</summary>
    public PeerMessage? Message { get; init; }

    /// <summary>
    /// For configuration and differences: the version, <c>epoch.update</c>; null is the present one (for differences:
    /// the one before <see cref="ToVersion"/>).
    /// </summary>
    public string? Version { get; init; }

    /// <summary>For differences: the version that is compared with; null is the present one.</summary>
    public string? ToVersion { get; init; }
}

/// <summary>The answer to one request. Each <see cref="ControlMethod"/> names the parts that it sets.</summary>
public sealed record ControlReply
{
    /// <summary>Id of the request; 0 when the request could not be read at all.</summary>
    public required long Id { get; init; }

    /// <summary>What is wrong with the request, and what to send instead; null when nothing.</summary>
    public string? Error { get; init; }

    /// <summary>Answer to snapshot.</summary>
    public ClusterSnapshot? Snapshot { get; init; }

    /// <summary>Answer to events.</summary>
    public ImmutableArray<JournalEntry>? Entries { get; init; }

    /// <summary>Answer to command.</summary>
    public CommandAnswer? Answer { get; init; }

    /// <summary>Accompanies <see cref="Answer"/> for a change of the configuration, or its check.</summary>
    public RiskReview? Review { get; init; }

    /// <summary>Answer to situation.</summary>
    public ClusterSituation? Situation { get; init; }

    /// <summary>Answer to configuration.</summary>
    public ConfigurationView? Configuration { get; init; }

    /// <summary>Answer to configuration history.</summary>
    public ImmutableArray<ConfigurationView>? History { get; init; }

    /// <summary>The response to changes.</summary>
    public ImmutableArray<ChangeRecord>? Changes { get; init; }

    /// <summary>Answer to configuration differences.</summary>
    public ImmutableArray<ConfigurationDifference>? Differences { get; init; }

    /// <summary>The response to configurationConflicts.</summary>
    public ImmutableArray<ObjectConflict>? Conflicts { get; init; }

    /// <summary>Answer to haproxy.</summary>
    public ImmutableArray<HaproxyStatus>? Haproxy { get; init; }

    /// <summary>The response to haproxyTexts.</summary>
    public ImmutableArray<HaproxyTexts>? HaproxyTexts { get; init; }

    /// <summary>Answer to results.</summary>
    public ImmutableArray<ResourceResults>? Results { get; init; }

    /// <summary>The response to power and testFenceDevice.</summary>
    public ImmutableArray<FenceDeviceState>? Power { get; init; }

    /// <summary>The list of installed resource agents or fence agents.</summary>
    public ImmutableArray<InstalledAgent>? Agents { get; init; }

    /// <summary>The metadata of one agent.</summary>
    public AgentDescription? Agent { get; init; }

    /// <summary>Answer to jitter.</summary>
    public JitterReport? Jitter { get; init; }

    /// <summary>The response to a counters request.</summary>
    public NodeCounters? Counters { get; init; }

    /// <summary>Answer to drill: as it begins.</summary>
    public DrillReport? Drill { get; init; }

    /// <summary>The response to an incidents request.</summary>
    public RecentIncidents? Incidents { get; init; }

    /// <summary>The response to a files request that changes nothing.</summary>
    public FileReply? Files { get; init; }

    /// <summary>The list of services.</summary>
    public ImmutableArray<ServiceStatus>? Services { get; init; }

    /// <summary>The access lists.</summary>
    public ImmutableArray<AccessListStatus>? AccessLists { get; init; }

    /// <summary>The routes of a tested URL.</summary>
    public ImmutableArray<UrlRoute>? Routes { get; init; }

    /// <summary>The response to sendUrlTest.</summary>
    public SentUrlTest? SentUrlTest { get; init; }

    /// <summary>The preview of a change of a service.</summary>
    public ServicePreview? Preview { get; init; }

    /// <summary>The preview of a new or replaced certificate.</summary>
    public CertificatePreview? CertificatePreview { get; init; }

    /// <summary>The DNS providers for certificates.</summary>
    public ImmutableArray<DnsProvider>? DnsProviders { get; init; }

    /// <summary>The list of certificates.</summary>
    public ImmutableArray<ManagedCertificate>? Certificates { get; init; }

    /// <summary>The agent's sections of the appliance.</summary>
    public ApplianceDocument? Appliance { get; init; }

    /// <summary>What applying them has changed.</summary>
    public ApplyResult? Applied { get; init; }

    /// <summary>The change whose outcome that is.</summary>
    public BegunApply? Begun { get; init; }

    /// <summary>The rollout that a change started, or that was requested.</summary>
    public Rollout? Rollout { get; init; }

    /// <summary>Why a request for files, services, certificates, agents or a test was rejected.</summary>
    public ChangeRejection? Rejection { get; init; }

    /// <summary>Answer to backup, supportBundle and importNpm.</summary>
    public BackupResult? Backup { get; init; }

    /// <summary>The blocked clients.</summary>
    public BlockPage? Blocks { get; init; }

    /// <summary>The result of adding or lifting blocks.</summary>
    public BlockOutcome? BlockOutcome { get; init; }

    /// <summary>The settings of all nodes.</summary>
    public ClusterSettings? Settings { get; init; }

    /// <summary>The change of the settings that was begun or canceled.</summary>
    public SettingsChange? SettingsChange { get; init; }

    /// <summary>What a change of the settings would do.</summary>
    public SettingsPreview? SettingsPreview { get; init; }
}

/// <summary>Something sent to a subscriber.</summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
public union ControlPush(SnapshotPush, EntryPush, AlivePush, MessagePush);

/// <summary>
/// The new snapshot: sent at once on subscribing, then after each change, coalesced while the client is slow.
/// </summary>
public sealed record SnapshotPush(ClusterSnapshot Snapshot);

/// <summary>An event, in journal order.</summary>
public sealed record EntryPush(JournalEntry Entry);

/// <summary>The heartbeat loop's liveness report, each <see cref="ControlProtocol.AliveInterval"/>.</summary>
public sealed record AlivePush(AliveSign Alive);

/// <summary>What a client of another node's socket says (<see cref="ControlMethod.SendToPeers"/>).</summary>
public sealed record MessagePush(PeerMessage Message);

/// <summary>A message from a program on one node to the same program on other nodes.</summary>
/// <param name="Topic">The name of one of the <see cref="PeerTopics"/>. Receivers ignore unknown topics.</param>
/// <param name="Text">At most <see cref="PeerTopic.MaxLength"/> characters.</param>
public sealed record PeerMessage(string Topic, string Text)
{
    /// <summary>The node it goes to (null: all) or comes from.</summary>
    public string? Node { get; init; }
}

/// <summary>A liveness report of the agent's heartbeat loop.</summary>
/// <param name="At">Wall clock, UTC.</param>
/// <param name="SnapshotVersion">Version of the present snapshot.</param>
/// <param name="LastLoopMs">Milliseconds since the heartbeat loop last ran: large means that it hangs.</param>
/// <param name="WorstLatenessMs">Worst lateness of a heartbeat in the last minute, ms.</param>
public sealed record AliveSign(DateTimeOffset At, long SnapshotVersion, long LastLoopMs, double WorstLatenessMs);
