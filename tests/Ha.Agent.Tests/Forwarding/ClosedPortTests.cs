using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Checks;
using Ha.Agent.Forwarding;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Forwarding;

/// <summary>UDP servers whose host limits its ICMP errors, so that silence does not prove their health.</summary>
public sealed class ClosedPortTests : IDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);

    private readonly LimitedHost host = new();
    private readonly DatagramChecks checks;

    public ClosedPortTests() => checks = new(kind => kind == CheckKind.Udp ? host : new Responding(), static () => { });

    public void Dispose() => checks.Dispose();

    [Fact]
    public void ClosedPortsOfOneHost_AreAllDown_AndStayDown()
    {
        var service = Service(514, 515, 516);

        Assert.All(Run(service, rejectedPerSecond: 0).Skip(100), static up => Assert.Equal(0, up));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void SilentPort_IsDown_WhileItRejectsClients(int rejectedPerSecond, int expectedUp)
    {
        host.IsSilent = true;

        Assert.All(Run(Service(514), rejectedPerSecond).Skip(100), up => Assert.Equal(expectedUp, up));
    }

    [Fact]
    public void ClosedPort_StaysDown_WhileMostOfItsErrorsAreLost_AndReturnsAfterALongSilence()
    {
        host.Loses = static second => second > 40 || (second > 10 && second % 8 > 1);

        var up = Run(Service(514), rejectedPerSecond: 0);

        Assert.All(up[100..450], static count => Assert.Equal(0, count));
        Assert.Equal(1, up[^1]);
    }

    [Fact]
    public void Kernel_CountsTheErrorsOfForwardedClients()
    {
        using var pair = new HostPair();
        var service = Service(514);
        Assert.Null(pair.One.Run(() =>
        {
            File.WriteAllText("/proc/sys/net/ipv4/ip_forward", "1");
            return PacketFilter.Run(
                new ForwardRules([new(service, service.Servers, [])], []).ToScript([]), TimeSpan.FromMinutes(1));
        }));
        using var client = pair.Two.Run(static () => new UdpClient());
        using var listing = pair.One.Run(static () => new RuleListing());

        client.Send("a"u8, IPEndPoint.Parse("10.77.0.1:53"));

        Wait.Until(() => pair.One.Run(() => listing.CountersOf(ForwardRules.Table))
            [ForwardRules.CounterName(FlowCounter.Rejected, 514)].Packets == 1, "the counted error", 20);
    }

    [Fact]
    public void NewDnsService_WarnsOfTheServersRateLimit()
    {
        using var node = new TestHost();
        var dns = Service().Definition;
        int Count(ServiceDefinition service, ServiceDefinition? before = null) =>
            node.Run(() => ForwardingRisks.Of(service, before).Count());

        Assert.Equal([1, 0, 0], [Count(dns), Count(dns, dns), Count(dns with { Listen = ["10.77.0.1:514"] })]);
    }

    internal static ForwardedService Service(params int[] ports) => new(
        new()
        {
            Id = "logs", Mode = ServiceMode.Forward, Protocol = ForwardedProtocol.Udp, Mirror = false,
            Listen = ["10.77.0.1:53"],
        },
        "haproxy",
        [.. ports.Select(static (port, index) =>
            new ForwardedServer((uint)port, $"web{index}", new("10.77.0.2", port), 1, IsBackup: false))]);

    // The number of servers that are up, at each step of a minute.
    private List<int> Run(ForwardedService service, int rejectedPerSecond)
    {
        var backend = HaproxySamples.WithServers(service.Servers.Select(static _ => "UP")).Backends[0];
        ImmutableArray<ForwardedService> services = [service];
        List<int> up = [];
        for (var step = 0; step < 600; step++)
        {
            var now = host.Now = default(MonotonicTime) + (step * Step);
            checks.Advance(services, now);
            Wait.Until(() => checks.Advance(services, now) > now && !checks.IsProbing, "the results", 20);
            var counter = ForwardRules.CounterName(FlowCounter.Rejected, service.Servers[0].Id);
            checks.ReadRejections(new(StringComparer.Ordinal) { [counter] = (step / 10 * rejectedPerSecond, 0) }, now);
            up.Add(checks.AddTo(backend, service).ActiveServers);
        }

        return up;
    }

    private sealed class Responding : ICheckKind
    {
        public CheckFinding Probe(CheckAttempt attempt) => new(true, "responds");
    }

    /// <summary>Linux's token bucket for the errors to one address.</summary>
    private sealed class LimitedHost : ICheckKind
    {
        private readonly Lock gate = new();
        private MonotonicTime filledAt;
        private double tokens = 6;

        public MonotonicTime Now { get; set; }

        public bool IsSilent { get; set; }

        /// <summary>Whether other senders get the errors of a second.</summary>
        public Func<int, bool> Loses { get; set; } = static _ => false;

        public CheckFinding Probe(CheckAttempt attempt)
        {
            lock (gate)
            {
                (tokens, filledAt) = (Math.Min(6, tokens + (Now - filledAt).TotalSeconds), Now);
                if (IsSilent || tokens < 1 || Loses((int)(Now - default(MonotonicTime)).TotalSeconds))
                    return new(true, "silent");
                tokens--;
                return new(false, "rejected");
            }
        }
    }
}
