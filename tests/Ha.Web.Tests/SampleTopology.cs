namespace Ha.Web.Tests;

/// <summary>Clusters as setup builds them: HAProxy runs on every node, and the virtual IPs move.</summary>
internal static class SampleTopology
{
    private const string Clone = "haproxy-clone";

    public static ClusterSnapshot Cluster(DateTimeOffset now, int nodes = 2, int addresses = 1, string owner = "s1")
    {
        var names = Enumerable.Range(1, nodes).Select(static number => $"s{number}").ToImmutableArray();
        var group = SampleCluster.Group(owner, now);
        var haproxy = new ResourceSnapshot
        {
            Id = "haproxy", Type = "builtin:haproxy",
            Nodes = [.. names.Select(static node => new ResourceOnNode(node, ResourceState.Started, ""))],
        };
        return SampleCluster.AtRest(owner, now) with
        {
            View = new("3.s1", "s1", names),
            Nodes = [.. names.Select(name => SampleCluster.Node(name, owner, now))],
            Groups =
            [
                group with { Id = Clone, ActiveOn = names, PreferredNode = null, Resources = [haproxy] },
                .. Enumerable.Range(100, addresses).Select(host => VirtualIp($"192.168.1.{host}")),
            ],
        };

        GroupSnapshot VirtualIp(string address) => group with
        {
            Id = address, Needs = [Clone],
            Resources =
            [
                new()
                {
                    Id = address, Type = "builtin:vip", Vip = new(address, 24, "eth0", null),
                    Nodes =
                    [
                        .. names.Select(node => new ResourceOnNode(
                            node, node == owner ? ResourceState.Started : ResourceState.Stopped, "")),
                    ],
                },
            ],
        };
    }

    /// <summary>s2 has lost s1 and holds the virtual IP.</summary>
    public static ClusterSnapshot Failover(DateTimeOffset now)
    {
        var cluster = Cluster(now, owner: "s2");
        var lost = cluster.Nodes[0] with
        {
            State = NodeState.Dead, MayStillServe = true, IsCoordinator = false,
            Links = [SampleCluster.Link("ucast eth0 192.168.1.202", LinkState.Dead, now)],
        };
        return cluster with
        {
            Nodes = [lost, cluster.Nodes[1] with { IsCoordinator = true }],
            Groups = [cluster.Groups[0] with { ActiveOn = ["s2"] }, cluster.Groups[1] with { Since = now }],
        };
    }

    /// <summary>The same, but s1 still responds for the virtual IP.</summary>
    public static ClusterSnapshot Partition(DateTimeOffset now) =>
        Failover(now) with { Duplicates = [new("s2", "192.168.1.100", "192.168.1.100", "02:00:00:00:00:01", "s1")] };

    /// <summary>No server of the service shop is available. The virtual IP and the service blog are.</summary>
    public static ClusterSnapshot ShopIsDown(DateTimeOffset now) => Cluster(now) with
    {
        Services = [Summary("shop", 80), Summary("blog", 81)],
        EmptyBackends = [new("s1", "haproxy", "ha.shop") { IsPartial = true }],
    };

    public static ServiceSnapshot Summary(string id, int port) =>
        new(id, "haproxy", [new("192.168.1.100", port, "192.168.1.100")], 2);

    public static ImmutableArray<ServiceStatus> Services(int count) =>
    [
        .. Enumerable.Range(1, count).Select(static number => SampleLoadBalancer.Status(
            SampleLoadBalancer.Service($"service-{number}", 8000 + number, 2 + (number % 4)))),
    ];

    /// <summary>A node's HAProxy with these services. All servers are up, except those of one service.</summary>
    public static HaproxyStatus Haproxy(string node, ImmutableArray<ServiceStatus> services, string? down = null) =>
        SampleHaproxy.On(node) with
        {
            Frontends = [SampleHaproxy.On(node).Frontends[0] with { Name = "ha.192.168.1.100:80" }],
            Backends =
            [
                .. services.Select(status => SampleHaproxy.Backend(status.Backend,
                [
                    .. status.ServerNames.Select(name => SampleHaproxy.Server(
                        name, status.Service.Id == down ? HaproxyServerState.Down : HaproxyServerState.Up)),
                ])),
            ],
        };

    public static void Populate(ImmutableArray<ServiceStatus> services, FakeApi s1, FakeApi s2, string? down = null)
    {
        s1.Balancer = s2.Balancer = new() { Services = services };
        s1.Availability = s2.Availability = SampleIncidents.Availability(DateTimeOffset.UtcNow);
        (s1.Haproxy, s2.Haproxy) = ([Haproxy("s1", services, down)], [Haproxy("s2", services, down)]);
    }
}
