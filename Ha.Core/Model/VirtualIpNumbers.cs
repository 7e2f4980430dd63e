namespace Ha.Core.Model;

/// <param name="Unit">For messages; empty for a switch.</param>
public sealed record WholeNumber(string Name, int Preset, int Min, int Max, string Unit)
{
    public string Range => Unit.Length == 0 ? $"{Min} or {Max}" : $"a whole number of {Unit} from {Min} to {Max}";
}

public static class VirtualIpNumbers
{
    /// <summary>How long the kernel keeps the address without renewal; 0: for ever.</summary>
    public static readonly WholeNumber Lease = new("lease", 3, 0, 3600, "seconds");

    /// <summary>Announcements of a claim, the first included.</summary>
    public static readonly WholeNumber AnnounceCount = new("arp_count", 6, 1, 60, "announcements");

    /// <summary>Time between two announcements of a claim.</summary>
    public static readonly WholeNumber AnnounceInterval = new("arp_interval", 200, 10, 5000, "milliseconds");

    /// <summary>Time between two announcements afterwards; 0: none.</summary>
    public static readonly WholeNumber AnnounceRefresh = new("arp_refresh", 60, 0, 3600, "seconds");

    /// <summary>Duplicate-address probes before a claim that can wait; 0: none.</summary>
    public static readonly WholeNumber ConflictProbes = new("conflict_probes", 3, 0, 10, "questions");

    /// <summary>Wait after each duplicate-address probe.</summary>
    public static readonly WholeNumber ConflictInterval = new("conflict_interval", 50, 10, 2000, "milliseconds");

    /// <summary>
    /// Tolerated carrier loss. Default: 500 for a bond or team, else <see cref="WholeNumber.Preset"/>.
    /// </summary>
    public static readonly WholeNumber CarrierDebounce = new("carrier_debounce", 0, 0, 10_000, "milliseconds");

    /// <summary>
    /// Tickle ACKs sent after a takeover to each client connected to the former owner. 0 also stops reporting this
    /// address's connections to the peers.
    /// </summary>
    public static readonly WholeNumber TickleCount = new("tickle_count", 3, 0, 10, "tickle ACKs");

    /// <summary>How long connections may stay on a node that hands the address over; 0 drops them.</summary>
    public static readonly WholeNumber Drain = new("drain", 300, 0, 86_400, "seconds");

    /// <summary>0 keeps the address on a node whose interface has lost its carrier.</summary>
    public static readonly WholeNumber TrackCarrier = new("track_carrier", 1, 0, 1, Unit: "");

    public static readonly ImmutableArray<WholeNumber> All =
    [
        Lease, AnnounceCount, AnnounceInterval, AnnounceRefresh, ConflictProbes, ConflictInterval, CarrierDebounce,
        TickleCount, Drain, TrackCarrier,
    ];

    /// <summary>The lease in the parameters of a virtual IP, in seconds.</summary>
    public static int LeaseOf(ImmutableSortedDictionary<string, string> parameters) => ValueOf(Lease, parameters);

    /// <summary>The drain timeout in the parameters of a virtual IP, in seconds.</summary>
    public static int DrainOf(ImmutableSortedDictionary<string, string> parameters) =>
        parameters.ContainsKey("mac") ? 0 : ValueOf(Drain, parameters);

    private static int ValueOf(WholeNumber parameter, ImmutableSortedDictionary<string, string> parameters) =>
        Unsigned.Parse<int>(parameters.GetValueOrDefault(parameter.Name, "").Trim().TrimEnd('s')) ?? parameter.Preset;
}
