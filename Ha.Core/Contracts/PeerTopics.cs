using static Ha.Core.Contracts.TopicConfidentiality;
using static Ha.Core.Contracts.TopicOwner;

namespace Ha.Core.Contracts;

/// <summary>
/// Every topic of messages between the nodes. Released nodes read the payloads, so a payload may only gain optional
/// fields (tests/releases).
/// </summary>
public static class PeerTopics
{
    // First, because the declarations below fill it.
    private static readonly OrderedDictionary<string, PeerTopic> ByName = new(StringComparer.Ordinal);

    public static IEnumerable<PeerTopic> All => ByName.Values;

    public static PeerTopic Clients { get; } = Declare(new(
        "clients", Agent, "text", State,
        "Connections to the sender's virtual IPs, which the next owner resets") { MaxLength = 960 });

    public static PeerTopic MissedEvents { get; } = Declare(new(
        "missedEvents", Agent, "MissedEventsMessage", Secret,
        "Events that a node missed while it was unreachable"));

    public static PeerTopic Drill { get; } = Declare(new(
        "drill", Agent, "DrillMessage", State,
        "A step of a drill"));

    public static PeerTopic ValidationRequest { get; } = Declare(new(
        "documentCheck", Agent, "text", Secret,
        "A cluster configuration for the receiver to validate"));

    public static PeerTopic ValidationResponse { get; } = Declare(new(
        "documentFindings", Agent, "ValidationResponse", Secret,
        "The findings of that validation"));

    public static PeerTopic Files { get; } = Declare(new(
        "files", Agent, "Packet", AgentsOnly,
        "Rollouts and content of managed files"));

    public static PeerTopic TablePeers { get; } = Declare(new(
        "table-peers", Agent, "PeerAnnouncement", State,
        "The sender's entry for HAProxy's peers section, or a request for it"));

    public static PeerTopic ArchiveRequest { get; } = Declare(new(
        "archiveRequest", Agent, "ChunkRequest", State,
        "A request for a chunk of a backup or support bundle"));

    public static PeerTopic ArchiveChunk { get; } = Declare(new(
        "archiveChunk", Agent, "ChunkReply", Secret,
        "That chunk"));

    public static PeerTopic Observations { get; } = Declare(new(
        "observations", Agent, "IncidentState", Secret,
        "The sender's observations of addresses and services, and the incidents"));

    public static PeerTopic ServicePorts { get; } = Declare(new(
        "service-ports", Agent, "ServicePorts[]", State,
        "The ports on which the sender serves each group"));

    public static PeerTopic ServiceProbes { get; } = Declare(new(
        "service-probes", Agent, "ProbeMessage", State,
        "The sender's probe results, as a ServiceProbe list with the time"));

    public static PeerTopic EmptyBackends { get; } = Declare(new(
        "empty-backends", Agent, "EmptyBackend[]", State,
        "Backends without an available server"));

    public static PeerTopic DownServers { get; } = Declare(new(
        "down-servers", Agent, "DownServer[]", State,
        "Backend servers that are down"));

    public static PeerTopic ServiceFindings { get; } = Declare(new(
        "service-findings", Agent, "ServiceFinding[]", Secret,
        "Problems of the sender's services"));

    public static PeerTopic DuplicateAddresses { get; } = Declare(new(
        "duplicate-addresses", Agent, "DuplicateAddress[]", State,
        "Other hosts that respond for the sender's virtual IPs"));

    public static PeerTopic ForeignClaim { get; } = Declare(new(
        "foreign-claim", Agent, "text", State,
        "A request to probe for such hosts; the text is empty") { MaxLength = 0 });

    public static PeerTopic AlertSenders { get; } = Declare(new(
        "alert-senders", Agent, "AlertSender[]", State,
        "Whether the sender's API can deliver alerts"));

    public static PeerTopic ServerStateRequest { get; } = Declare(new(
        "server-state-request", Agent, "ServerStateRequest", State,
        "A request for the state of one backend server"));

    public static PeerTopic ServerStateResponse { get; } = Declare(new(
        "server-state", Agent, "ServerStateResponse", State,
        "That server's health and sessions on the sender"));

    public static PeerTopic MoveProbes { get; } = Declare(new(
        "move-probes", Agent, "MoveProbe", State,
        "A request to test ports after a planned move, or its results"));

    public static PeerTopic ListPages { get; } = Declare(new(
        "list-pages", Agent, "ListPage", State,
        "A part of a list of empty backends or failed servers that is too long for its own topic"));

    public static PeerTopic UrlRequests { get; } = Declare(new(
        "url-requests", Agent, "UrlRequestMessage", Secret,
        "Test requests for the receiver to send, or their results"));

    public static PeerTopic Settings { get; } = Declare(new(
        "settings", Agent, "SettingsMessage", AgentsOnly,
        "A request for a node's settings or for a step of their change, or the response"));

    public static PeerTopic Flows { get; } = Declare(new(
        "flows", Agent, "text", State,
        "Connections that the sender forwards, which the next owner continues") { MaxLength = 960 });

    public static PeerTopic Mirrors { get; } = Declare(new(
        "mirrors", Agent, "MirrorStatus[]", State,
        "Whether each peer has those connections"));

    public static PeerTopic Blocks { get; } = Declare(new(
        "blocks", Agent, "BlockMessage", Secret,
        "The version of the sender's blocked clients, a request for a page of them, or their entries"));

    public static PeerTopic HaproxyFiles { get; } = Declare(new(
        "haproxy-files", Api, "FilesMessage", Secret,
        "A request for HAProxy's files, or the compressed files"));

    public static PeerTopic UserRecords { get; } = Declare(new(
        "user-records", Api, "SyncMessage<UserRecord>", Secret,
        "Named API tokens"));

    public static PeerTopic ClusterTokens { get; } = Declare(new(
        "cluster-tokens", Api, "SyncMessage<TokenRecord>", Secret,
        "The cluster's valid and replaced API tokens"));

    public static PeerTopic TokenRenewal { get; } = Declare(new(
        "token-renewal", Api, "TokenRecord", Secret,
        "A token that the command line has replaced"));

    public static PeerTopic TokenRenewed { get; } = Declare(new(
        "token-renewed", Api, "TokenRecord", Secret,
        "Its confirmation, which repeats the text"));

    public static PeerTopic Accounts { get; } = Declare(new(
        "accounts", Api, "SyncMessage<AccountRecord>", Secret,
        "Users with passwords"));

    public static PeerTopic AccountChange { get; } = Declare(new(
        "account-change", Api, "AccountChange", Secret,
        "A user that the command line has changed"));

    public static PeerTopic AccountChanged { get; } = Declare(new(
        "account-changed", Api, "AccountChange", Secret,
        "Its confirmation, which repeats the text"));

    public static PeerTopic SingleSignOn { get; } = Declare(new(
        "single-sign-on", Api, "SyncMessage<ProviderRecord>", Secret,
        "The OpenID Connect provider"));

    public static PeerTopic ProviderSessions { get; } = Declare(new(
        "provider-sessions", Api, "SyncMessage<ProviderSession>", Secret,
        "Open sessions of the provider's users, with their refresh tokens"));

    public static PeerTopic Networks { get; } = Declare(new(
        "networks", Api, "SyncMessage<NetworkRecord>", Secret,
        "The named networks that the API and the dashboard admit"));

    public static PeerTopic NetworkChange { get; } = Declare(new(
        "network-change", Api, "NetworkChange", Secret,
        "Networks that the command line has added or removed"));

    public static PeerTopic NetworkChanged { get; } = Declare(new(
        "network-changed", Api, "NetworkChange", Secret,
        "Its confirmation, which repeats the text"));

    public static PeerTopic SignOuts { get; } = Declare(new(
        "sign-outs", Api, "SyncMessage<SignOutRecord>", State,
        "Ended dashboard sessions"));

    public static PeerTopic AuditEntries { get; } = Declare(new(
        "audit-entries", Api, "AuditMessage", Secret,
        "Entries of the audit log, and their comparison"));

    public static PeerTopic WebhookRecords { get; } = Declare(new(
        "webhook-records", Api, "SyncMessage<WebhookRecord>", Secret,
        "Alert receivers"));

    public static PeerTopic WebhookStatus { get; } = Declare(new(
        "webhook-status", Api, "OutboxMessage", State,
        "A request for the state of the delivery queues, or the response"));

    public static PeerTopic AlertLedger { get; } = Declare(new(
        "alert-ledger", Api, "SyncMessage<LedgerEntry>", State,
        "The alerts that each receiver has got"));

    public static PeerTopic AlertSettings { get; } = Declare(new(
        "alert-settings", Api, "SyncMessage<SettingRecord>", Secret,
        "The mail server, the dead man's switch and the dashboard's URL"));

    public static PeerTopic CheckIns { get; } = Declare(new(
        "check-ins", Api, "SyncMessage<CheckInRecord>", State,
        "The last check-in at the dead man's switch"));

    public static PeerTopic IncidentRecords { get; } = Declare(new(
        "incident-records", Api, "SyncMessage<IncidentRecord>", Secret,
        "The archive of incidents"));

    public static PeerTopic ObservationStarts { get; } = Declare(new(
        "observation-starts", Api, "SyncMessage<ObservationStart>", State,
        "When the availability records of each virtual IP and service begin"));

    public static PeerTopic Statistics { get; } = Declare(new(
        "statistics", Api, "FrameMessage", State,
        "A request for blocks of statistics, or the blocks"));

    public static PeerTopic RequestSearch { get; } = Declare(new(
        "request-search", Api, "RequestLogMessage", Secret,
        "A search in the request log, or its result"));

    public static PeerTopic RequestCopies { get; } = Declare(new(
        "request-copies", Api, "text", Secret,
        "The newest lines of the sender's request log"));

    public static PeerTopic Silences { get; } = Declare(new(
        "silences", Api, "SyncMessage<SilenceRecord>", State,
        "Silenced services and nodes, and acknowledged incidents"));

    /// <summary>Null for the topic of a later version, or of another client of the control socket.</summary>
    public static PeerTopic? Find(string name) => ByName.GetValueOrDefault(name);

    private static PeerTopic Declare(PeerTopic topic)
    {
        ByName.Add(topic.Name, topic);
        return topic;
    }
}
