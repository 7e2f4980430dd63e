using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A line of <c>show servers state</c>, and of the state file, which has the same format.</summary>
internal sealed record ServerState(ServerKey Key)
{
    public const string Header = "1\n", None = "-";

    // Values of srv_op_state. A stopping server gets no new client, and its next passed check ends that.
    public const int Stopped = 0, Running = 2, Stopping = 3;

    // Bits of srv_admin_state.
    public const int ForcedMaintenance = 0x01, ForcedDrain = 0x08;

    /// <summary>The srv_check_status before the first check.</summary>
    public const int Initializing = 1;

    public string Address { get; init; } = None;

    public int Port { get; init; }

    public int Operational { get; init; }

    public int AdminBits { get; init; }

    public int Weight { get; init; }

    /// <summary>The weight with which the worker has loaded or added the server.</summary>
    public int InitialWeight { get; init; }

    /// <summary>Seconds since it last went up or down.</summary>
    public int Age { get; init; }

    public int CheckStatus { get; init; }

    public bool IsChecked { get; private init; }

    /// <summary>What commands and the configuration have set; not what a name or a tracked server causes.</summary>
    public HaproxyServerAdmin Admin => (AdminBits & ForcedMaintenance) != 0 ? HaproxyServerAdmin.Maintenance
        : (AdminBits & ForcedDrain) != 0 ? HaproxyServerAdmin.Drain : HaproxyServerAdmin.Ready;

    /// <summary>Whether its checks are paused: by a command, a tracked server, or a name without an address.</summary>
    public bool IsPaused => (AdminBits & 0x23) != 0;

    /// <summary>Whether its definition says <c>disabled</c>.</summary>
    public bool IsDisabled => (AdminBits & 0x04) != 0;

    public bool IsUp => Operational is not (Stopped or Stopping);

    /// <summary>Whether its last check has passed: L4OK, L6OK, L7OK or PROCOK.</summary>
    public bool HasPassed => Credit > 0 && CheckStatus is 6 or 9 or 15 or 20;

    /// <summary>Whether its last check has failed, or has asked for no clients with <c>disable-on-404</c>.</summary>
    public bool HasFailed => CheckStatus > Initializing && !HasPassed;

    private int Credit { get; init; }

    private string DnsName { get; init; } = None;

    public static List<ServerState> Parse(string text) =>
    [
        .. from line in text.Split('\n')
        let columns = line.Split(' ')
        where columns is [not "#", ..] && columns.Length > 18
        let numbers = Array.ConvertAll(columns, static column => StatusText.Small(StatusText.Number(column)))
        select new ServerState(new ServerKey(columns[1], columns[3]))
        {
            Address = columns[4], Operational = numbers[5], AdminBits = numbers[6], Weight = numbers[7],
            InitialWeight = numbers[8], Age = numbers[9], CheckStatus = numbers[10], Credit = numbers[12],
            IsChecked = (numbers[13] & 0x02) != 0, DnsName = columns[17], Port = numbers[18],
        },
    ];

    /// <summary>False while the worker still has another server of that name.</summary>
    public bool IsOf(ServerDefinition server) => IsChecked == server.IsChecked && (server.Address.IsName
        ? Port == server.Address.Port && DnsName.Equals(server.Address.Host, StringComparison.OrdinalIgnoreCase)
        : Port == server.Address.Port && HostPort.OfAddress(Address, 1)?.Host == server.Address.Host);

    /// <remarks>HAProxy derives the count of passed checks from the operational state.</remarks>
    public string ToLine() => string.Create(CultureInfo.InvariantCulture,
        $"0 {Key.Backend} 0 {Key.Name} {Address} {Operational} {AdminBits} {Weight} {InitialWeight} {Age} "
        + $"{CheckStatus} 0 0 6 0 0 0 - {Port} -\n");
}
