using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Setup;
using Ha.Core.Configuration.Versions;
using Ha.Core.Model;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.Model;
using Ha.Core.Primitives;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>The cluster's first configuration, as a document that operators can edit.</summary>
public sealed partial record SimulationProfile
{
    internal const string FirstVip = "vip", SecondVip = "vip-2";

    /// <summary>Whether what runs on every node is <c>builtin:haproxy</c> and no script.</summary>
    public bool ClonesAreHaproxy { get; init; }

    /// <summary>Whether setup generates the configuration, which then defines the groups.</summary>
    public bool IsFromSetup { get; init; }

    /// <summary>Whether such a cluster has a second virtual IP, which prefers the second node.</summary>
    public bool HasSecondAddress { get; init; }

    /// <summary>Whether such a cluster has synchronized clocks, and its agents record outages.</summary>
    public bool IsTracked { get; init; }

    /// <summary>Whether no guarantee for single faults applies to such a cluster's clients.</summary>
    public bool HasOverlappingFaults { get; init; }

    /// <summary>A defect for the oracle to find: the gates stay open twice as long as they should.</summary>
    public bool HasSlowGate { get; init; }

    /// <summary>Whether such a cluster takes over early with a lease by majority.</summary>
    internal bool IsLeased => IsFromSetup && EarlyTakeover is not null && (Nodes > 2 || Safety.HasArbiter);

    /// <summary>The lease of the virtual IPs of any other cluster, in seconds; null for the default.</summary>
    public int? AddressLease { get; init; }

    /// <summary>Whether only the kernel's gates and leases take the addresses from an agent that has stopped.</summary>
    internal bool ReliesOnLeases => IsLeased || (Safety.HasArbiter && Safety.Watchdog is null && !Lies);

    internal LeaseTimes? GateTimes => IsLeased ? new(EarlyTakeover!.Value * (HasSlowGate ? 2 : 1)) : null;

    internal ImmutableArray<string> SetupAddresses => HasSecondAddress ? [FirstVip, SecondVip] : [FirstVip];

    /// <summary>What a document must fit.</summary>
    public ClusterFacts Facts => new([.. Names.Take(Nodes)], Deadtime, Keepalive);

    /// <summary>
    /// Version 1.0. Classic: a lost node never stops the others. In all modes only a clean-up makes failures forgotten,
    /// unless there is nobody to clean up.
    /// </summary>
    public ConfigurationDocument Document()
    {
        if (IsFromSetup) return SetupDocument();
        var document = HaresourcesImport.Import(Groups, [.. Names.Take(Nodes)], AutoFailback);
        foreach (var tie in Ties) document = tie.AddTo(document);
        foreach (var check in Checks) document = check.AddTo(document);
        return document with
        {
            Resources = [.. document.Resources.Select(AsItsType).Select(WithLease)],
            Clones =
            [
                .. Groups.Where(group => group.IsClone)
                    .Select(group => new ConfiguredClone { Id = group.Id, Resource = group.Resources[0].Id }),
            ],
            Options = document.Options! with
            {
                NoQuorumPolicy = Mode == SafetyMode.Classic ? NoQuorumPolicy.Ignore : NoQuorum,
                StallTolerance = StallTolerance, EarlyTakeover = EarlyTakeover,
            },
            ResourceDefaults = document.ResourceDefaults! with
            {
                FailureTimeout = Unattended ? FailuresForgotten : null,
            },
            Fencing = Mode == SafetyMode.Classic ? document.Fencing : Fencing(),
        };
    }

    /// <summary>What every disk holds at first.</summary>
    public KeptState Kept()
    {
        var document = Document();
        var history = ConfigurationHistory.Empty.Adopt(
            document, "haresources", DateTimeOffset.UnixEpoch, "imported at the start");
        return new KeptState(history, DocumentCompiler.Compile(document, [.. Names.Take(Nodes)]));
    }

    /// <summary>The same cluster with the groups of setup's configuration, if it has that.</summary>
    public SimulationProfile WithSetupGroups() => IsFromSetup ? this with { Groups = Kept().Active.Groups } : this;

    private ConfigurationDocument SetupDocument()
    {
        var address = SortedText.Empty.Add("address", "192.168.1.100").Add("prefix", "24").Add("interface", "eth0");
        var document = new ClusterLayout
        {
            Addresses = [new() { Id = "", Type = ClusterLayout.VipType, Parameters = address }],
            Lease = SetupTimers.Lease, WarmHaproxy = ClusterLayout.Haproxy(unit: null),
        }.NewDocument(NodeName(0), Nodes);
        if (HasSecondAddress) document = WithSecondAddress(document);
        if (EarlyTakeover is null) document = EarlyTakeoverDefaults.Disable(document);
        else if (IsLeased)
            document = document with { Options = document.Options! with { EarlyTakeover = EarlyTakeover } };
        var key = new string('7', 2 * WitnessSetup.KeyLength);
        var witness = new ConfiguredWitness { Address = "192.168.1.204", SharedKey = key };
        return Safety.HasArbiter ? document with { Fencing = Fencing() with { Arbiter = null, Witness = witness } }
            : document;
    }

    // It depends on HAProxy as the first does.
    private static ConfigurationDocument WithSecondAddress(ConfigurationDocument document)
    {
        var first = document.Resources.Single(static resource => resource.Id == FirstVip);
        var second = first with { Id = SecondVip, Parameters = first.Parameters.SetItem("address", "192.168.1.101") };
        var location = document.Locations[0] with { Id = "second-prefers", Resource = SecondVip, Node = NodeName(1) };
        var colocation = document.Colocations[0] with { Id = "second-with-haproxy", Resource = SecondVip };
        var order = document.Orders[0] with { Id = "haproxy-before-second", Then = SecondVip };
        return document with
        {
            Resources = document.Resources.Add(second),
            Locations = document.Locations.Add(location),
            Colocations = document.Colocations.Add(colocation),
            Orders = document.Orders.Add(order),
        };
    }

    private ConfiguredResource WithLease(ConfiguredResource resource) =>
        AddressLease is { } seconds && resource.Type == ClusterLayout.VipType
            ? resource with { Parameters = resource.Parameters.SetItem(VirtualIpNumbers.Lease.Name, $"{seconds}") }
            : resource;

    private ConfiguredResource AsItsType(ConfiguredResource resource) =>
        ClonesAreHaproxy && Groups.Any(group => group.IsClone && group.Resources[0].Id == resource.Id)
            ? resource with { Type = "builtin:haproxy", Arguments = [] } : resource;

    private ConfiguredFencing Fencing() => new()
    {
        Enabled = Mode == SafetyMode.Fencing,
        Devices =
        [
            .. Safety.Devices.Select(device => new ConfiguredDevice
            {
                Id = device.Id, Agent = device.Agent, Plugs = device.Plugs, Timeout = device.Timeout,
            }),
        ],
        Levels =
        [
            .. Safety.Levels.Select(level => new ConfiguredLevel
            {
                Node = level.Node, Index = level.Index, Devices = level.Devices,
            }),
        ],
        Watchdog = Safety.Watchdog is { } watchdog
            ? new ConfiguredWatchdog { Timeout = watchdog.Timeout, ResetLatency = watchdog.ResetLatency } : null,
        Arbiter = Safety.HasArbiter
            ? new ConfiguredArbiter { Endpoints = Safety.ArbiterEndpoints, Lease = Whole(Safety.ArbiterLease) } : null,
        AuthorityValidity = Safety.AuthorityValidity,
        TakeoverDelay = Safety.TakeoverDelay is { } delay ? Whole(delay) : null,
        WaitForAll = Safety.WaitForAll,
    };

    // A document is written in whole milliseconds; less than the least would not be accepted.
    private static TimeSpan Whole(TimeSpan time) =>
        TimeSpan.FromMilliseconds(Math.Ceiling(time.TotalMilliseconds));
}
