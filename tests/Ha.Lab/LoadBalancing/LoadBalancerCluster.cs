using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.LoadBalancing;

/// <summary>
/// The cluster that setup builds, with failback to s1 and no frontend yet, beside web servers and an ACME authority.
/// </summary>
internal sealed class LoadBalancerCluster : IDisposable
{
    internal const string StatsSocket = "/run/haproxy.sock";

    internal const string GlobalSection = """
        global
            maxconn 2000
            nbthread 1
            user haproxy
            group haproxy

        """;

    private readonly WebServers? servers;
    private AcmeAuthority? authority;

    internal LoadBalancerCluster(TimerProfile timers)
    {
        Cluster = new ReferenceCluster(timers, haproxy: ReferenceHaproxy.Failback);
        (S1, S2) = (new LoadBalancerClient(Lab.S1), new LoadBalancerClient(Lab.S2));
        try
        {
            servers = new WebServers(Lab);
            foreach (var node in Lab.Nodes)
                node.Write(LoadBalancerClient.HaproxyFile, $"{GlobalSection}    stats socket {StatsSocket}\n");
            Cluster.StartAgents();
            WaitUntilStable();
        }
        catch (TimeoutException e)
        {
            var state = Describe();
            Dispose();
            throw new TimeoutException($"{e.Message}\n{state}", e);
        }
    }

    internal ReferenceCluster Cluster { get; }

    internal Laboratory Lab => Cluster.Lab;

    internal LoadBalancerClient S1 { get; }

    internal LoadBalancerClient S2 { get; }

    /// <summary>The ACME authority, which starts when it is first used.</summary>
    internal AcmeAuthority Authority => authority ??= new AcmeAuthority(Lab);

    /// <summary>Waits until both nodes have the current files, and s1 has the virtual IP.</summary>
    internal void WaitUntilStable()
    {
        S1.WaitUntilCurrent();
        S2.WaitUntilCurrent();
        LabClock.WaitUntil(() => Lab.Vip.IsOnlyOn(Lab.S1), LoadBalancerClient.Timeout,
            () => "s1 does not have the virtual IP");
    }

    /// <summary>Status, events and logs, for the message of a failure.</summary>
    internal string Describe() => string.Join("\n\n", [S1.Describe(), S2.Describe(),
        .. Cluster.Nodes.Where(static node => node.Node.IsRunning).Select(static node => node.Cli("status").Output),
        Cluster.Transcript, authority?.Log]);

    public void Dispose()
    {
        authority?.Dispose();
        servers?.Dispose();
        Cluster.Dispose();
    }
}
