namespace Ha.Core.Model;

/// <summary>A configured resource: its agent, parameters and operation timeouts.</summary>
public sealed record ResourceDefinition
{
    /// <summary>Unique in the cluster; for haresources, the resource's token.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// Agent class: <c>builtin</c>, <c>heartbeat</c> (resource.d or init.d script), <c>lsb</c>, <c>ocf</c>,
    /// <c>systemd</c> or <c>exec</c>.
    /// </summary>
    public required string Class { get; init; }

    /// <summary>Provider of an <c>ocf</c> agent, for example <c>heartbeat</c>; empty for other classes.</summary>
    public string Provider { get; init; } = "";

    /// <summary>Agent type within the class: <c>vip</c>, <c>IPaddr2</c>, a script's or unit's name, a path.</summary>
    public required string Type { get; init; }

    /// <summary>Parameters by name, as agents get them in <c>OCF_RESKEY_name</c>; empty for scripts.</summary>
    public ImmutableSortedDictionary<string, string> Parameters { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Script arguments that precede the action; empty for builtin types.</summary>
    public ImmutableArray<string> Arguments { get; init; } = [];

    /// <summary>The address, for <c>builtin:vip</c>; null otherwise.</summary>
    public VirtualIp? Vip { get; init; }

    /// <summary>The kind of a virtual IP. The compiler sets that of an address on the loopback interface.</summary>
    public AddressKind AddressKind
    {
        get => Vip is { IsRouted: true } ? field : AddressKind.Link;
        init;
    } = AddressKind.External;

    public TimeSpan ProbeTimeout { get; init; } = TimeSpan.FromSeconds(20);

    public TimeSpan StartTimeout { get; init; } = TimeSpan.FromSeconds(60);

    public TimeSpan StopTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Recurring monitors while it runs; several may differ in depth.</summary>
    public ImmutableArray<MonitorDefinition> Monitors { get; init; } = [];

    /// <summary>Time after the last failure until all failures expire; zero: never (<c>failure-timeout</c>).</summary>
    public TimeSpan FailureTimeout { get; init; }

    /// <summary>Whether one failed start bans the node (<c>start-failure-is-fatal</c>). Default true.</summary>
    public bool StartFailureIsFatal { get; init; } = true;

    /// <summary>Number of failures that bans a node; 0: never.</summary>
    public int MigrationThreshold { get; init; } = Policy.Model.Score.Infinity;

    /// <summary>Clone settings passed to the agent; null unless this is a clone instance.</summary>
    public CloneNumbers? CloneOf { get; init; }

    /// <summary>Whether a failure causes a restart, the default of <c>on-fail</c>.</summary>
    public bool Restarts { get; init; }

    /// <summary>
    /// Whether to retry on a node where it failed when no other is left (<c>whenNoNodeIsLeft</c>). Requires <see
    /// cref="Restarts"/>.
    /// </summary>
    public bool TriesAgain { get; init; }

    /// <summary>False if <c>is-managed</c> or <c>maintenance</c> makes the resource unmanaged.</summary>
    public bool IsManaged { get; init; } = true;

    /// <summary>Whether <c>maintenance</c> is set, which also suspends monitoring.</summary>
    public bool InMaintenance { get; init; }

    /// <summary>
    /// Covers agent and parameters; a change requires a restart. Empty if they cannot change at run time (haresources).
    /// </summary>
    public string Digest { get; init; } = "";

    /// <summary><c>class:type</c> or <c>class:provider:type</c>, as Pacemaker writes it.</summary>
    public string FullType => Provider.Length > 0 ? $"{Class}:{Provider}:{Type}" : $"{Class}:{Type}";

    public bool IsVip => Vip is not null;

    /// <summary>How long its connections may drain. Those of a routed address follow the route at once.</summary>
    public int DrainSeconds => IsVip && AddressKind == AddressKind.Link ? VirtualIpNumbers.DrainOf(Parameters) : 0;

    /// <summary>A virtual IP with the interface, and the label, that it has on one node.</summary>
    public ResourceDefinition On(string node)
    {
        if (Vip is not { } vip) return this;
        var overrides = Parameters.Keys
            .Where(static name => name.StartsWith(VirtualIp.NodeInterfacePrefix, StringComparison.Ordinal)).ToList();
        return overrides.Count == 0 ? this : this with
        {
            Parameters = Parameters.RemoveRange(overrides),
            Vip = Parameters.TryGetValue(VirtualIp.NodeInterfacePrefix + node, out var name) ? vip.On(name) : vip,
        };
    }

    public bool IsCloudAddress => Class == "builtin" && Type == "cloud-ip";

    public bool IsHaproxy => Class == "builtin" && Type == "haproxy";

    /// <summary>The systemd service through which an HAProxy is controlled; null if there is none.</summary>
    public string? HaproxyUnit => IsHaproxy ? Parameters.GetValueOrDefault(HaproxyParameters.Unit) : null;

    /// <summary>
    /// Whether this running resource satisfies another definition, regardless of ids. The settings must match, except
    /// for the lease of a virtual IP. A <c>systemd:</c> resource also continues as the HAProxy of its unit.
    /// </summary>
    public bool ContinuesAs(ResourceDefinition other) => Vip is { } address
        ? other.Vip is { } wanted && address.Satisfies(wanted) && (HasNoLease || !other.HasNoLease)
            && Parameters.Remove(VirtualIpNumbers.Lease.Name)
                .SequenceEqual(other.Parameters.Remove(VirtualIpNumbers.Lease.Name))
        : (other.Vip is null && Digest.Length > 0 && Digest == other.Digest)
            || (Class == "systemd" && other.HaproxyUnit is { } unit && (unit == Type || unit == $"{Type}.service"));

    /// <summary>Whether this running resource can take the parameters of its next definition.</summary>
    public bool ChangesInPlaceTo(ResourceDefinition next) => IsHaproxy && next.IsHaproxy
        && HaproxyParameters.OfCommandLine(Parameters).SequenceEqual(HaproxyParameters.OfCommandLine(next.Parameters));

    // An address without a lease is never renewed, so it must not continue one that expires.
    private bool HasNoLease => Parameters.GetValueOrDefault(VirtualIpNumbers.Lease.Name)?.TrimStart('0') is "";

    public TimeSpan Timeout(Contracts.OperationKind kind) => kind switch
    {
        Contracts.OperationKind.Probe => ProbeTimeout,
        Contracts.OperationKind.Start => StartTimeout,
        Contracts.OperationKind.Stop => StopTimeout,
        Contracts.OperationKind.Announce => StartTimeout,
        Contracts.OperationKind.Monitor or Contracts.OperationKind.Cancel => ProbeTimeout,
        Contracts.OperationKind.Fence => throw new ArgumentOutOfRangeException(nameof(kind), "fences nodes"),
    };
}

/// <summary>Clone settings for OCF agents (<c>OCF_RESKEY_CRM_meta_clone_max</c> and related variables).</summary>
/// <param name="GloballyUnique">Whether instances differ from each other.</param>
/// <param name="Interleave">Whether order constraints consider only the instance on the same node.</param>
public sealed record CloneNumbers(int Max, int NodeMax, bool GloballyUnique, bool Interleave);

/// <param name="Interval">Time from the end of one run to the start of the next.</param>
/// <param name="Depth"><c>OCF_CHECK_LEVEL</c>; 0 is the basic check.</param>
public sealed record MonitorDefinition(TimeSpan Interval, TimeSpan Timeout, int Depth = 0)
{
    /// <summary>
    /// Whether it is explicitly enabled (<c>"enabled": true</c>). Its result then counts even if the script's status
    /// seems unreliable.
    /// </summary>
    public bool IsWanted { get; init; }
}

/// <summary>A virtual IP address as configured (docs/reference/node-configuration.md, haresources).</summary>
/// <param name="Address">IPv4 or IPv6 address in canonical text.</param>
/// <param name="PrefixLength">Prefix length; null: taken from the route that covers the address.</param>
/// <param name="Interface">Interface; null: taken from the route that covers the address.</param>
/// <param name="Label">Full address label such as <c>eth0:0</c>; null: none.</param>
/// <param name="Broadcast">Broadcast address; null: the highest address of the subnet.</param>
public sealed record VirtualIp(string Address, int? PrefixLength, string? Interface, string? Label, string? Broadcast)
{
    /// <summary>Followed by a node's name, the parameter that names the interface on that node.</summary>
    public const string NodeInterfacePrefix = "interface.";

    public const string Loopback = "lo";

    private const int MaxLabelLength = 15;

    /// <summary>Whether it is of any kind but <see cref="AddressKind.Link"/>.</summary>
    public bool IsRouted => Interface == Loopback;

    /// <summary>On another interface. A label must begin with its name, and is dropped if that is too long.</summary>
    public VirtualIp On(string name) => this with
    {
        Interface = name,
        Label = Label?.Split(':', 2) is [_, var suffix] && name.Length + suffix.Length < MaxLabelLength
            ? $"{name}:{suffix}" : null,
    };

    /// <summary>Whether this address matches every field that the other one specifies.</summary>
    public bool Satisfies(VirtualIp wanted) => Address == wanted.Address
        && (wanted.PrefixLength is null || wanted.PrefixLength == PrefixLength)
        && (wanted.Interface is null || wanted.Interface == Interface)
        && (wanted.Label is null || wanted.Label == Label)
        && (wanted.Broadcast is null || wanted.Broadcast == Broadcast);
}

/// <summary>
/// An ordered list of resources that live on one node together: a haresources line, a group of the cluster
/// configuration, or a resource that is in none.
/// </summary>
public sealed record ResourceGroup
{
    /// <summary>The id shown to operators; for a haresources line, its first resource token.</summary>
    public required string Id { get; init; }

    public required string? PreferredNode { get; init; }

    /// <summary>The <see cref="Policy.Model.Score"/> for staying on the current node.</summary>
    public int Stickiness { get; init; }

    public TimeSpan? FailbackDelay { get; init; }

    /// <summary>The nodes that wait for another time than <see cref="FailbackDelay"/>.</summary>
    public ImmutableArray<(string Node, TimeSpan Delay)> NodeFailbackDelays { get; init; } = [];

    /// <summary>The nodes that never take the group from a node that can still run it.</summary>
    public ImmutableArray<string> NonPreempting { get; init; } = [];

    /// <summary>Whether one of several owners keeps running (<c>multiple-active</c> stop_unexpected).</summary>
    public bool KeepsOne { get; init; }

    /// <summary>Whether the target role of one of its resources is stopped.</summary>
    public bool IsDisabled { get; init; }

    public bool IsClone { get; init; }

    /// <summary>Its resources in start order; stopped in reverse.</summary>
    public required ImmutableArray<ResourceDefinition> Resources { get; init; }

    /// <summary>The HAProxy that this is a clone of; null when it is anything else.</summary>
    public ResourceDefinition? FindWarmHaproxy() => IsClone && Resources is [{ IsHaproxy: true } only] ? only : null;

    /// <summary>Position in the start order; -1 if the resource is not in this group.</summary>
    public int IndexOf(string resource)
    {
        for (var i = 0; i < Resources.Length; i++)
        {
            if (Resources[i].Id == resource) return i;
        }

        return -1;
    }
}
