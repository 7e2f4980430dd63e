using System.Net;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>Faults behind a virtual IP that keeps answering.</summary>
public sealed class PartialFaultTests : PackageScenario
{
    private static readonly IPEndPoint Site = new(IPAddress.Parse(Laboratory.VirtualAddress), 8081);
    private static readonly TimeSpan HalfTheTimeout = TimeSpan.FromSeconds(30);

    [Fact]
    public void HostOfAServerDies_TheRequestsToItEndLongBeforeTheTimeout()
    {
        using var servers = new WebServers(Lab);
        AddSite("--server", WebServers.Address(2));
        using var clients = new HoldingClients(Lab.Client, Site, maxHeld: 4);
        Eventually(() => clients.Held.Count == 4, S1.StatusText);

        Lab.Switch.Disturb($"ip daddr {WebServers.Host(2)} drop");

        // HAProxy balances each request, so a client soon sends one on an idle connection to that server.
        LabClock.WaitUntil(() => clients.Held.Any(static one => one.CutAt is not null), HalfTheTimeout, S1.StatusText);
        var since = LabClock.Now;
        LabClock.WaitUntil(() => clients.Held.All(one => one.CutAt is not null || one.RespondedAt > since),
            HalfTheTimeout / 2, S1.StatusText);
    }

    [Fact]
    public void AddressOfAServersNameDies_AnotherOneTakesItsPlace()
    {
        using var servers = new WebServers(Lab);
        using var dns = Lab.Gateway.StartServer("dns", "dnsmasq", "--keep-in-foreground", "--conf-file", "--no-resolv",
            "--pid-file", $"--host-record=app.test,{WebServers.Host(2)}",
            $"--host-record=app.test,{WebServers.Host(3)}");
        BootCluster();
        foreach (var server in Both) server.Host.Write("/etc/resolv.conf", $"nameserver {Lab.Gateway.Address}\n");
        S1.Run("ha-agent", "service", "add", "site", "--listen", $"{Site}", "--server", "app.test:8000", "--wait");
        Eventually(() => Server() is "web2" or "web3", S1.StatusText);
        var (dead, other) = Server() == "web2" ? (2, 3) : (3, 2);

        Lab.Switch.Disturb($"ip daddr {WebServers.Host(dead)} drop");

        Eventually(() => Server() == $"web{other}", S1.StatusText);
        Assert.True(Lab.Vip.IsOnlyOn(Lab.S1));

        string Server() => Lab.Client.Try("curl", "-s", "-m", "1", $"http://{Site}/").Output;
    }

    [Fact]
    public void HaproxyIsReloadedWithoutThePortOfAService_TheOutageIsRecorded()
    {
        using var servers = new WebServers(Lab);
        AddSite();
        using var clients = new HoldingClients(Lab.Client, Site, maxHeld: 0);
        Eventually(() => clients.Served.Count() > 60, S1.StatusText);
        var began = LabClock.Now;

        // The agent would restore a deleted file too soon for a measurement.
        S1.Shell("cd /etc/haproxy/ha-appliance; sed -i /bind/s/:8081/:8082/ services.cfg; systemctl reload haproxy; "
            + "sleep 3; sed -i /bind/s/:8082/:8081/ services.cfg; systemctl reload haproxy");

        var reloaded = LabClock.Now;
        Eventually(() => clients.Served.Count(one => one.OpenedAt > reloaded) > 100, S1.StatusText);
        var seen = clients.LongestOutage(began).Milliseconds;
        var recorded = Incidents(S1).SelectMany(static incident => incident.Outages)
            .Where(outage => outage.To > LabClock.ToUtc(began))
            .Sum(static outage => (outage.To!.Value - outage.From).TotalMilliseconds);
        Assert.InRange(recorded, Math.Max(seen - 1000, 1), seen + 1500);
    }

    private void AddSite(params string[] options)
    {
        BootCluster();
        WaitUntilReadyForFailover(S2);
        S1.Run(["ha-agent", "service", "add", "site", "--listen", $"{Site}", "--host", "site.test", "--server",
            WebServers.Address(1), .. options, "--wait"]);
    }
}
