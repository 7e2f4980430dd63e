namespace Ha.Core.Contracts;

/// <summary>A service problem that only its own node can detect, and that an administrator must fix.</summary>
/// <param name="Node">The reporting node.</param>
/// <param name="Resource">Id of the resource; for a fault of the host, the node's name.</param>
/// <param name="Kind">
/// <c>secondInstance</c>, <c>runsWhileStopped</c>, <c>noFrontend</c>, <c>outdatedProgram</c>,
/// <c>certificateExpiry</c>, <c>fileDrift</c>, <c>filesOutdated</c>, <c>fileConflict</c>, <c>servicesNotApplied</c>,
/// <c>certificateOrder</c>, <c>managedCertificateExpiry</c>, <c>acmeClientMissing</c>, <c>realServersDown</c>,
/// <c>virtualServerDown</c>, <c>ipvsFailed</c>, <c>vrrpFailed</c>, <c>configurationConflict</c>,
/// <c>certificateRejected</c>, <c>diskFull</c>, <c>diskStalled</c>, <c>conntrackFull</c>, <c>routeNotAnnounced</c>,
/// <c>staleRoute</c>, <c>bgpSessionDown</c>, <c>bfdDown</c>, <c>birdNotConfigured</c>, <c>cloudApiFailed</c>,
/// <c>cloudAddressMisdirected</c>, <c>cloudAddressContested</c>, <c>tooManyConnections</c>, <c>notForwarded</c>,
/// <c>forwardingAtRisk</c>, <c>mirrorLags</c>, <c>heartbeatInterface</c>, <c>blocksNotApplied</c>,
/// <c>proxiesUnnamed</c>, <c>connectionLimit</c>, <c>storageUnfenced</c>, <c>roleUnchecked</c> or
/// <c>certificatePending</c>, <c>hostUncovered</c>. Later versions may add kinds.
/// </param>
/// <param name="Sentence">The message, without a final period.</param>
/// <param name="Remedy">The remedy, without a final period.</param>
public sealed record ServiceFinding(string Node, string Resource, string Kind, string Sentence, string Remedy)
{
    /// <summary>An HAProxy outside the cluster's control runs with the same configuration.</summary>
    public const string SecondInstance = "secondInstance";

    /// <summary>A systemd unit is active on a node where the cluster has stopped it.</summary>
    public const string RunsWhileStopped = "runsWhileStopped";

    /// <summary>HAProxy runs without a frontend.</summary>
    public const string NoFrontend = "noFrontend";

    /// <summary>HAProxy has as many connections as its global <c>maxconn</c> allows.</summary>
    public const string ConnectionLimit = "connectionLimit";

    /// <summary>The program was replaced after HAProxy started.</summary>
    public const string OutdatedProgram = "outdatedProgram";

    /// <summary>A certificate expires soon, or has expired.</summary>
    public const string CertificateExpiry = "certificateExpiry";

    /// <summary>A managed certificate expires soon, or has expired.</summary>
    public const string ManagedCertificateExpiry = "managedCertificateExpiry";

    /// <summary>An ACME order or its rollout fails.</summary>
    public const string CertificateOrder = "certificateOrder";

    /// <summary>The node could not renew a certificate as the leader.</summary>
    public const string AcmeClientMissing = "acmeClientMissing";

    /// <summary>A certificate in use has expired, lacks every name, or is the placeholder of a failed order.</summary>
    public const string CertificateRejected = "certificateRejected";

    /// <summary>A certificate lacks a host name of its service, whose other names work.</summary>
    public const string HostUncovered = "hostUncovered";

    /// <summary>Services have only a placeholder, because their first ACME order is still running.</summary>
    public const string CertificatePending = "certificatePending";

    /// <summary>Many requests of a service fail although its checks pass. The resource is the service.</summary>
    public const string RequestsFailing = "requestsFailing";

    /// <summary>Managed files were edited on disk.</summary>
    public const string FileDrift = "fileDrift";

    /// <summary>A node cannot install the committed version of a file set.</summary>
    public const string FilesOutdated = "filesOutdated";

    /// <summary>Both sides of a partition changed a file set.</summary>
    public const string FileConflict = "fileConflict";

    /// <summary>Changes of the configuration on both sides of a partition cannot be merged.</summary>
    public const string ConfigurationConflict = "configurationConflict";

    /// <summary>The files that the configuration generates could not be rolled out.</summary>
    public const string ServicesNotApplied = "servicesNotApplied";

    /// <summary>The HAProxy that has the clients has not loaded the port or the backend of a service.</summary>
    public const string NoListener = "noListener";

    /// <summary>The unit ha-api is enabled, but the API does not report to its agent.</summary>
    public const string ApiDown = "apiDown";

    /// <summary>The agent would not find its node's name at its next start.</summary>
    public const string HostRenamed = "hostRenamed";

    /// <summary>The node has no intact cluster configuration, and no peer has supplied one.</summary>
    public const string ConfigurationLost = "configurationLost";

    /// <summary>The node cannot write the active cluster configuration to its disk.</summary>
    public const string ConfigurationUnsaved = "configurationUnsaved";

    /// <summary>The node's last scheduled backup has failed.</summary>
    public const string BackupFailed = "backupFailed";

    /// <summary>Real servers of a layer-4 service fail their health checks.</summary>
    public const string RealServersDown = "realServersDown";

    /// <summary>The node that receives the clients of a layer-4 service has no server for them.</summary>
    public const string VirtualServerDown = "virtualServerDown";

    /// <summary>The IPVS table cannot be updated.</summary>
    public const string IpvsFailed = "ipvsFailed";

    /// <summary>The VRRP bridge cannot use its interface, or its settings differ from keepalived's.</summary>
    public const string VrrpFailed = "vrrpFailed";

    /// <summary>The disk of the state directory or of HAProxy's files has no space left.</summary>
    public const string DiskFull = "diskFull";

    /// <summary>A write to the state directory does not end.</summary>
    public const string DiskStalled = "diskStalled";

    /// <summary>The kernel's table of tracked connections is at its limit, or close to it.</summary>
    public const string ConntrackFull = "conntrackFull";

    /// <summary>The gateway replies to small pings, and no longer to those of full size.</summary>
    public const string LargePacketsLost = "largePacketsLost";

    /// <summary>A peer is silent, and a heartbeat interface of this node is missing, down or without its address.
    /// </summary>
    public const string HeartbeatInterface = "heartbeatInterface";

    /// <summary>A node has more client connections than its peers could reset after its failure.</summary>
    public const string TooManyConnections = "tooManyConnections";

    /// <summary>The node that receives the clients of a forwarded service does not forward them.</summary>
    public const string NotForwarded = "notForwarded";

    /// <summary>A node may be unable to forward further clients, or any after a failover.</summary>
    public const string ForwardingAtRisk = "forwardingAtRisk";

    /// <summary>A standby lacks connections of forwarded services.</summary>
    public const string MirrorLags = "mirrorLags";

    /// <summary>A node cannot store the blocked clients, or does not reject all of them.</summary>
    public const string BlocksNotApplied = "blocksNotApplied";

    /// <summary>A resource uses shared storage, but the cluster has no fencing.</summary>
    public const string StorageUnfenced = "storageUnfenced";

    /// <summary>A database service has several servers, but no check of their roles.</summary>
    public const string RoleUnchecked = "roleUnchecked";

    /// <summary>A service accepts the PROXY protocol, but names no trusted proxy.</summary>
    public const string ProxiesUnnamed = "proxiesUnnamed";

    /// <summary>The owner of a routed virtual IP announces no route for it.</summary>
    public const string RouteNotAnnounced = "routeNotAnnounced";

    /// <summary>A node announces a route for a virtual IP that it does not have.</summary>
    public const string StaleRoute = "staleRoute";

    /// <summary>A node lacks some of its BGP sessions.</summary>
    public const string BgpSessionDown = "bgpSessionDown";

    /// <summary>A BGP session is established, but its BFD session is not.</summary>
    public const string BfdDown = "bfdDown";

    /// <summary>BIRD's generated file cannot be written, or BIRD rejects its configuration.</summary>
    public const string BirdNotConfigured = "birdNotConfigured";

    /// <summary>A node's calls to the provider of a cloud address fail.</summary>
    public const string CloudApiFailed = "cloudApiFailed";

    /// <summary>The provider does not send the clients of a cloud address to its owner.</summary>
    public const string CloudAddressMisdirected = "cloudAddressMisdirected";

    /// <summary>A cloud address is assigned to an unreachable node, which may serve it behind a partition.</summary>
    public const string CloudAddressContested = "cloudAddressContested";

    /// <summary>The key in <see cref="ClusterEvent.Data"/> that pairs a warning with the event that ends it.</summary>
    public const string EventKey = "finding";

    /// <summary>The message without the output of a tool; null if it has none.</summary>
    public string? Title { get; init; }

    /// <summary>Whether an outage follows unless an operator acts.</summary>
    public bool IsUrgent { get; init; }

    /// <summary>For <see cref="CertificateExpiry"/>, whether HAProxy has loaded an expired certificate.</summary>
    public bool HasExpired { get; init; }

    /// <summary>When clients began to fail, by the reporting node's clock; null if that is unknown.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The load-balanced services whose clients fail.</summary>
    public ImmutableArray<string> Services { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Compares the content of <see cref="Services"/> too.</summary>
    public bool Equals(ServiceFinding? other) => other is not null && Services.SequenceEqual(other.Services)
        && (Node, Resource, Kind, Sentence) == (other.Node, other.Resource, other.Kind, other.Sentence)
        && (Remedy, Title, IsUrgent, HasExpired) == (other.Remedy, other.Title, other.IsUrgent, other.HasExpired)
        && Since == other.Since;

    /// <inheritdoc/>
    public override int GetHashCode() => Node.Length ^ Sentence.Length;
}
