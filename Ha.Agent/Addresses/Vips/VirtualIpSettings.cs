using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>A virtual IP as configured, with what its parameters say about lease, announcements and probes.</summary>
internal sealed record VirtualIpSettings
{
    private static readonly ImmutableHashSet<string> Known =
    [
        "address", "ip", "prefix", "cidr_netmask", "interface", "nic", "label", "broadcast", "mac", "mac_interface",
        .. VirtualIpNumbers.All.Select(number => number.Name),
    ];

    public required IPAddress Address { get; init; }

    /// <summary>Prefix length; null: of the route that covers the address.</summary>
    public int? PrefixLength { get; init; }

    /// <summary>Interface; null: of the route that covers the address.</summary>
    public string? Interface { get; init; }

    /// <summary>IPv4 label such as <c>eth0:0</c>; null: none.</summary>
    public string? Label { get; init; }

    /// <summary>IPv4 broadcast address; null: the highest address of the network.</summary>
    public IPAddress? Broadcast { get; init; }

    /// <summary>Seconds that the kernel keeps the address without renewal; 0: for ever.</summary>
    public uint LeaseSeconds { get; init; } = (uint)VirtualIpNumbers.Lease.Preset;

    /// <summary>Announcements of a claim, the first included.</summary>
    public int AnnounceCount { get; init; } = VirtualIpNumbers.AnnounceCount.Preset;

    /// <summary>Time between two announcements of a claim.</summary>
    public TimeSpan AnnounceInterval { get; init; } =
        TimeSpan.FromMilliseconds(VirtualIpNumbers.AnnounceInterval.Preset);

    /// <summary>Time between two announcements afterwards; zero: none.</summary>
    public TimeSpan AnnounceRefresh { get; init; } = TimeSpan.FromSeconds(VirtualIpNumbers.AnnounceRefresh.Preset);

    /// <summary>Probes for another owner before a start that is not urgent; 0: none.</summary>
    public int ConflictProbes { get; init; } = VirtualIpNumbers.ConflictProbes.Preset;

    /// <summary>The wait after each probe.</summary>
    public TimeSpan ConflictInterval { get; init; } =
        TimeSpan.FromMilliseconds(VirtualIpNumbers.ConflictInterval.Preset);

    /// <summary>
    /// How long its interface may be without carrier; null: 500 ms for a bond or team, else not at all.
    /// </summary>
    public TimeSpan? CarrierDebounce { get; init; }

    /// <summary>
    /// Tickle ACKs that each client with an open connection to the former owner gets after a takeover; 0: none.
    /// </summary>
    public int TickleCount { get; init; } = VirtualIpNumbers.TickleCount.Preset;

    /// <summary>How long connected clients may stay with a node that the address leaves; zero: not at all.</summary>
    public TimeSpan Drain { get; init; } = TimeSpan.FromSeconds(VirtualIpNumbers.Drain.Preset);

    public VirtualMac? Mac { get; init; }

    public bool NeedsCarrier { get; init; } = true;

    public AddressKind Kind { get; init; }

    public bool IsRouted => Kind != AddressKind.Link;

    /// <summary>The interface that a link-local address is unique on; null if the address is unique on the host.
    /// </summary>
    public string? Scope => Address.IsIPv6LinkLocal ? Interface : null;

    /// <summary>Reads a resource's definition; null when it makes no sense, with the problem in words.</summary>
    public static VirtualIpSettings? Read(ResourceDefinition resource, out string problem)
    {
        var read = new Parameters(resource.Parameters);
        problem = resource.Parameters.Keys.FirstOrDefault(name => !Known.Contains(name)) is { } unknown
            ? $"builtin:vip has no parameter '{unknown}'; "
                + $"valid parameters: {string.Join(", ", Known.Order(StringComparer.Ordinal))}"
            : "";
        if (problem.Length > 0) return null;
        var vip = resource.Vip;
        var settings = new VirtualIpSettings
        {
            Address = read.Address("address", "ip", vip?.Address) ?? IPAddress.None,
            PrefixLength = read.Prefix() ?? vip?.PrefixLength,
            Interface = read.Text("interface", "nic") ?? vip?.Interface,
            Kind = resource.AddressKind,
            Label = read.Text("label") ?? vip?.Label,
            Broadcast = read.Address("broadcast", null, vip?.Broadcast),
            LeaseSeconds = (uint)read.Number(VirtualIpNumbers.Lease),
            AnnounceCount = read.Number(VirtualIpNumbers.AnnounceCount),
            AnnounceInterval = TimeSpan.FromMilliseconds(read.Number(VirtualIpNumbers.AnnounceInterval)),
            AnnounceRefresh = TimeSpan.FromSeconds(read.Number(VirtualIpNumbers.AnnounceRefresh)),
            ConflictProbes = read.Number(VirtualIpNumbers.ConflictProbes),
            ConflictInterval = TimeSpan.FromMilliseconds(read.Number(VirtualIpNumbers.ConflictInterval)),
            CarrierDebounce = resource.Parameters.ContainsKey(VirtualIpNumbers.CarrierDebounce.Name)
                ? TimeSpan.FromMilliseconds(read.Number(VirtualIpNumbers.CarrierDebounce)) : null,
            NeedsCarrier = read.Number(VirtualIpNumbers.TrackCarrier) == 1,
            TickleCount = read.Number(VirtualIpNumbers.TickleCount),
            // A drain needs the address on two nodes, but a switch sends a MAC address to one port.
            Drain = TimeSpan.FromSeconds(read.Text("mac") is null ? read.Number(VirtualIpNumbers.Drain) : 0),
            Mac = read.Text("mac") is { } mac ? new(mac, read.Text("mac_interface")
                ?? VirtualMac.NamePrefix + string.Concat(mac.Split(':').Skip(1))) : null,
        };
        if (settings.Address.Equals(IPAddress.None)) read.Complain("parameter 'address' is required");
        var six = settings.Address.AddressFamily == AddressFamily.InterNetworkV6;
        if (settings.PrefixLength is { } prefix && (prefix < 1 || prefix > (six ? 128 : 32)))
            read.Complain($"prefix {prefix} must be between 1 and {(six ? 128 : 32)}");
        problem = read.Problem;
        return problem.Length == 0 ? settings : null;
    }

    /// <summary>Reads values; keeps the first thing that is wrong.</summary>
    private sealed class Parameters(ImmutableSortedDictionary<string, string> values)
    {
        public string Problem { get; private set; } = "";

        public void Complain(string problem)
        {
            if (Problem.Length == 0) Problem = problem;
        }

        public string? Text(string name, string? otherName = null) =>
            values.GetValueOrDefault(name)?.Trim() is { Length: > 0 } text ? text
            : otherName is null ? null : Text(otherName);

        public IPAddress? Address(string name, string? otherName, string? preset)
        {
            if ((Text(name, otherName) ?? preset) is not { } text) return null;
            if (IPAddress.TryParse(text, out var address)) return address;
            Complain($"'{text}' is not an IP address; correct {name}");
            return null;
        }

        // cidr_netmask of ocf:heartbeat:IPaddr2 may be a mask.
        public int? Prefix()
        {
            if (Text("prefix", "cidr_netmask") is not { } text) return null;
            if (Unsigned.TryParse(text, out int length)) return length;
            if (IPAddress.TryParse(text, out var mask) && mask.AddressFamily == AddressFamily.InterNetwork)
            {
                var bits = System.Buffers.Binary.BinaryPrimitives.ReadUInt32BigEndian(mask.GetAddressBytes());
                var ones = System.Numerics.BitOperations.LeadingZeroCount(~bits);
                if (ones == 32 || bits << ones == 0) return ones;
            }

            Complain($"'{text}' is neither a prefix length nor a netmask");
            return null;
        }

        public int Number(WholeNumber number)
        {
            if (Text(number.Name) is not { } text) return number.Preset;
            // Pacemaker's users write times with their unit.
            var digits = text.EndsWith("ms", StringComparison.Ordinal) ? text[..^2]
                : text.EndsWith('s') ? text[..^1] : text;
            if (Unsigned.TryParse(digits, out int value) && value >= number.Min && value <= number.Max) return value;
            Complain($"{number.Name} '{text}' must be an integer between {number.Min} and {number.Max}");
            return number.Preset;
        }
    }
}
