namespace Ha.Core.Contracts;

/// <summary>
/// The current result of probing one port of a service. A single failed attempt does not change it. Times are UTC, by
/// the clock of the snapshot's node.
/// </summary>
/// <param name="From">The node that sends the probe. It equals <paramref name="On"/> for a local probe.</param>
/// <param name="Group">The group that contains the virtual IP.</param>
/// <param name="On">The node that held the virtual IP or, for a standby, is probed; null if no node held it.</param>
/// <param name="Address">The virtual IP, also if a standby is probed through another address.</param>
/// <param name="Port">The TCP port.</param>
/// <param name="Problem">The failure, for example <c>http://192.168.1.100:80/ returned HTTP 503</c>; or null.</param>
public sealed record ServiceProbe(string From, string Group, string? On, string Address, int Port, string? Problem)
{
    /// <summary>The protocol of the probe: <c>tcp</c>, <c>tls</c> or <c>http</c>.</summary>
    public string Protocol { get; init => field = value ?? "tcp"; } = "tcp";

    /// <summary>Whether the probe tests a node's listener or firewall without the virtual IP.</summary>
    public bool IsStandby { get; init; }

    /// <summary>
    /// Whether this node has never been able to connect to the port. The failure then says nothing about clients,
    /// because a firewall may separate the nodes. On another node's own address, whether that node does not reach this
    /// one either.
    /// </summary>
    public bool IsNeverReached { get; init; }

    /// <summary>Whether the port accepts connections, but sends no valid response. Omitted if false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSilent { get; init; }

    /// <summary>Whether the port responds with a status from 502 to 504. Omitted if false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGatewayError { get; init; }

    /// <summary>Whether load-balanced services use the port, so that HAProxy responds. Omitted if false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGenerated { get; init; }

    /// <summary>
    /// For the holder's probe of itself, whether it answers clients on a port that no peer reaches. Omitted if false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasClients { get; init; }

    /// <summary>For a standby's probe of itself, whether it also reaches the port on the active node's own address.
    /// </summary>
    public bool ReachesActiveNode { get; init; }

    /// <summary>
    /// For a failure, the last success before it, or the first attempt if none succeeded. For a success, the first
    /// success after the last failure.
    /// </summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>When the last attempt began. It is updated only while the group is not active.</summary>
    public DateTimeOffset ProbedAt { get; init; }

    internal bool HasTested(ServiceEndpoint port) => port.Port == Port && port.Address == Address;
}

/// <summary>A backend server that fails HAProxy's health check. Servers in maintenance or drain do not count.</summary>
/// <param name="Node">The node that runs this HAProxy.</param>
/// <param name="Resource">Id of the resource.</param>
/// <param name="Backend">The backend name.</param>
/// <param name="Server">The server name.</param>
public sealed record DownServer(string Node, string Resource, string Backend, string Server)
{
    /// <summary>A node reports at most this many.</summary>
    public const int MaxPerNode = 5120;

    /// <summary>Whether the server is down because its DNS name does not resolve.</summary>
    public bool IsUnresolved { get; init; }

    /// <summary>Null unless its machine fails the checks of other services too.</summary>
    public SharedFailure? Shared { get; init; }
}

/// <summary>A machine that fails the health checks of several services.</summary>
/// <param name="Address">Its address, with the port if only one fails.</param>
/// <param name="Services">The number of those services, including those that have not taken it out yet.</param>
public sealed record SharedFailure(string Address, int Services);

/// <summary>A virtual IP that a node holds while another host also responds for it.</summary>
/// <param name="Node">The node that holds the address and has detected the conflict.</param>
/// <param name="Resource">Id of the resource.</param>
/// <param name="Address">The virtual IP.</param>
/// <param name="Hardware">The MAC address of the other host.</param>
/// <param name="OtherNode">The name of the other host; null if it is not a cluster node.</param>
public sealed record DuplicateAddress(
    string Node, string Resource, string Address, string Hardware, string? OtherNode);

/// <summary>The ability of one node's ha-api to deliver alerts.</summary>
/// <param name="Node">The node name. The agent sets it.</param>
/// <param name="Receivers">The number of enabled receivers.</param>
/// <param name="Failing">The names, or else the ids, of the receivers to which this node fails to deliver.</param>
public sealed record AlertSender(string Node, int Receivers, ImmutableArray<string> Failing)
{
    /// <summary>How often ha-api reports to its agent.</summary>
    public static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(2);

    /// <summary>Whether ha-api has reported within the last three intervals. The agent sets it.</summary>
    public bool IsRunning { get; init; }
}

/// <summary>A default gateway that has stopped replying to a node without reachable peers.</summary>
/// <param name="Gateway">The gateway's address.</param>
/// <param name="LastReplyAt">When it last replied, UTC.</param>
public sealed record GatewayLoss(string Gateway, DateTimeOffset LastReplyAt);
