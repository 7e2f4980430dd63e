using System.Net;

namespace Ha.Core.Configuration.Setup;

/// <summary>Virtual IPs and the services behind them, and the cluster configuration that runs them.</summary>
public sealed record ClusterLayout
{
    public const string VipType = "builtin:vip";

    private const int MigrationThreshold = 3;
    private static readonly TimeSpan FailureTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan QuickInterval = TimeSpan.FromSeconds(1);

    private static readonly ConfiguredOperation QuickMonitor =
        new() { Name = OperationName.Monitor, Interval = QuickInterval, Timeout = TimeSpan.FromSeconds(5) };

    /// <summary>The virtual IPs; their ids are replaced. At least one.</summary>
    public required ImmutableArray<ConfiguredResource> Addresses { get; init; }

    /// <summary>The lease in seconds of each virtual IP that has none of its own.</summary>
    public required int Lease { get; init; }

    /// <summary>An HAProxy that runs on every node. It is cloned alone, or the cluster would not treat it as warm.
    /// </summary>
    public ConfiguredResource? WarmHaproxy { get; init; }

    /// <summary>The other services, in start order.</summary>
    public ImmutableArray<ConfiguredResource> Services { get; init; } = [];

    /// <summary>Whether <see cref="Services"/> run on all nodes. Otherwise they move with the virtual IPs.</summary>
    public bool OnAllNodes { get; init; }

    public ImmutableArray<int> CheckPorts { get; init; } = [];

    public ConfiguredBgp? Bgp { get; init; }

    /// <summary>The parameters of a cloud address for each virtual IP; null if no provider moves them.</summary>
    public ImmutableSortedDictionary<string, string>? Cloud { get; init; }

    /// <summary>Id of the resource or group that moves between the nodes.</summary>
    public string MovingId => !OnAllNodes && !Services.IsEmpty ? $"{Services[0].Id}-group"
        : Addresses.Length > 1 || Cloud is not null ? "vips" : "vip";

    /// <param name="unit">The systemd service that runs it; null if the agent starts the program itself.</param>
    public static ConfiguredResource Haproxy(string? unit) => new()
    {
        Id = "haproxy", Type = HaproxyParameters.Type, Operations = [QuickMonitor],
        Parameters = unit is null ? Parameters() : Parameters((HaproxyParameters.Unit, unit)),
    };

    public static ConfiguredResource RoutedAddress(IPAddress address, int prefix) => new()
    {
        Id = "", Type = VipType,
        Parameters = Parameters(("address", $"{address}"), ("prefix", Text(prefix)), ("interface", VirtualIp.Loopback)),
    };

    public static IPAddress AddressOf(ConfiguredResource vip) => IPAddress.Parse(vip.Parameters["address"]);

    /// <summary>The first version of a new cluster's configuration.</summary>
    public ConfigurationDocument NewDocument(string preferredNode, int nodes, bool isFast = false)
    {
        var document = ApplyTo(EmptyDocument(preferredNode, nodes)) with { Bgp = Bgp };
        var movesAlone = OnAllNodes || Services.IsEmpty;
        var isRouted = Addresses.Any(static vip => vip.Parameters.GetValueOrDefault("interface") == VirtualIp.Loopback);
        if (nodes < 2 || isRouted) return document;
        // Only a pair tolerates stalls, and votes cannot be faster.
        if (nodes > 2)
            return document with { Options = document.Options! with { EarlyTakeover = EarlyTakeoverDefaults.Delay } };
        return EarlyTakeoverDefaults.Enable(
            document, isFast && movesAlone ? EarlyTakeoverDefaults.FastDelay : EarlyTakeoverDefaults.Delay);
    }

    /// <summary>Replaces the resources, groups, clones, colocations and orders of a document, and adds the checks.
    /// </summary>
    public ConfigurationDocument ApplyTo(ConfigurationDocument document)
    {
        var cloned = OnAllNodes ? Services : [];
        ImmutableArray<ConfiguredResource> warm = WarmHaproxy is null ? [] : [WarmHaproxy];
        // The provider gets the address last, when the node can serve it.
        ImmutableArray<ConfiguredResource> moving =
        [
            .. Addresses.Select(Vip).Concat(OnAllNodes ? [] : Services)
                .Concat(Cloud is null ? [] : Addresses.Select(CloudAddress)).Select(KeepExpectedInstance),
        ];
        var groups = new List<ConfiguredGroup>();
        var clones = new List<ConfiguredClone>();
        foreach (var members in new[] { warm, cloned }.Where(static members => !members.IsEmpty))
        {
            var first = members[0].Id;
            clones.Add(new ConfiguredClone { Id = $"{first}-clone", Resource = Group($"{first}-group", members) });
        }

        Group(MovingId, moving);
        return document with
        {
            Resources = [.. warm, .. cloned, .. moving],
            Groups = [.. groups],
            Clones = [.. clones],
            Colocations = [.. clones.Select(clone => new ConfiguredColocation
            {
                Id = $"{MovingId}-with-{clone.Id}", Resource = MovingId, With = clone.Id,
            })],
            // A mandatory order would remove the virtual IP for each restart of the service.
            Orders = [.. clones.Select(clone => new ConfiguredOrder
            {
                Id = $"{clone.Id}-before-{MovingId}", First = clone.Id, Then = MovingId, Kind = OrderKind.Optional,
            })],
            Checks = [.. document.Checks, .. CheckPorts.Select(Check), .. ServiceCheck(document)],
        };

        // A single resource needs no group.
        string Group(string id, ImmutableArray<ConfiguredResource> members)
        {
            if (members is [var only]) return only.Id;
            groups.Add(new ConfiguredGroup { Id = id, Members = [.. members.Select(static member => member.Id)] });
            return id;
        }
    }

    private ConfigurationDocument EmptyDocument(string preferredNode, int nodes) => new()
    {
        Version = new ConfigurationVersion(1, 0),
        Options = new ConfiguredOptions
        {
            NoQuorumPolicy = nodes > 2 ? NoQuorumPolicy.Stop : NoQuorumPolicy.Ignore, Failback = false,
        },
        ResourceDefaults = new() { MigrationThreshold = MigrationThreshold, FailureTimeout = FailureTimeout },
        Locations =
        [
            new ConfiguredLocation
            {
                Id = $"{MovingId}-prefers-{preferredNode}", Resource = MovingId, Node = preferredNode,
                Score = Score.Preferred,
            },
        ],
    };

    private ConfiguredResource Vip(ConfiguredResource vip, int index) => vip with
    {
        Id = index == 0 ? "vip" : $"vip-{Text(index + 1)}",
        Parameters = vip.Parameters.ContainsKey(VirtualIpNumbers.Lease.Name) ? vip.Parameters
            : vip.Parameters.Add(VirtualIpNumbers.Lease.Name, Text(Lease)),
        Operations = [.. vip.Operations.Where(static operation => operation.Name != OperationName.Monitor),
            QuickMonitor],
    };

    private ConfiguredResource CloudAddress(ConfiguredResource vip, int index) => new()
    {
        Id = index == 0 ? "cloud-ip" : $"cloud-ip-{Text(index + 1)}", Type = CloudParameters.Type,
        Parameters = Cloud!.Add(CloudParameters.Address, $"{AddressOf(vip)}"),
    };

    // After a split-brain only the surplus instance stops.
    private static ConfiguredResource KeepExpectedInstance(ConfiguredResource resource) => resource with
    {
        Meta = (resource.Meta ?? new ResourceMeta()) with
        {
            MultipleActive = resource.Meta?.MultipleActive ?? MultipleActivePolicy.StopUnexpected,
        },
    };

    // A service that moves is checked through the virtual IP, at the default pace, which gives it time to start. One
    // that runs everywhere is checked on loopback, so that a node is known to serve before it gets the virtual IP.
    private ConfiguredCheck Check(int port)
    {
        var vip = AddressOf(Addresses[0]);
        var moves = !OnAllNodes && !Services.IsEmpty;
        var loopback = vip.GetAddressBytes().Length == 16 ? IPAddress.IPv6Loopback : IPAddress.Loopback;
        return new ConfiguredCheck
        {
            Id = $"port-{Text(port)}", Type = CheckKind.Tcp,
            Parameters = Parameters(
                (CheckParameters.Address, (moves ? vip : loopback).ToString()), (CheckParameters.Port, Text(port))),
            Interval = moves ? null : QuickInterval,
            Where = moves ? CheckPlace.Active : null,
            Effect = new ConfiguredEffect { Group = MovingId },
        };
    }

    // Without a service, the cluster cannot know what a standby would serve.
    private ImmutableArray<ConfiguredCheck> ServiceCheck(ConfigurationDocument document)
    {
        if ((WarmHaproxy is null && Services.IsEmpty)
            || document.Checks.Any(static check => check.Type == CheckKind.Service)) return [];
        var id = "service";
        for (var number = 2; document.Checks.Any(check => check.Id == id); number++) id = $"service-{Text(number)}";
        return [new() { Id = id, Type = CheckKind.Service, Effect = new ConfiguredEffect { Group = MovingId } }];
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static ImmutableSortedDictionary<string, string> Parameters(params (string Name, string Value)[] values) =>
        values.ToImmutableSortedDictionary(
            static pair => pair.Name, static pair => pair.Value, StringComparer.Ordinal);
}
