using Ha.Agent.LoadBalancing.Ipvs;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Ipvs;

public sealed class ServerPoolTests
{
    private const string Table = """
        IP Virtual Server version 1.2.1 (size=4096)
        Prot LocalAddress:Port Scheduler Flags
          -> RemoteAddress:Port Forward Weight ActiveConn InActConn
        TCP  0A000001:0050 wlc
          -> 0A00001F:0050      Masq    1      3          4
        SCTP  0A000001:0050 wlc
          -> 0A000063:0050      Masq    1      0          0
        UDP  [fd00:0000:0000:0000:0000:0000:0000:0100]:0035 rr ops persistent 12500 80000000
          -> [fd00:0000:0000:0000:0000:0000:0000:0031]:0035      Route   7      0          0
        FWM  00000011 sh
        """;

    private static readonly Dictionary<string, IpvsService> Kernel = IpvsTable.Parse(Table.Split('\n'));

    private static readonly VirtualServer Web = new()
    {
        Id = "web", Address = "10.0.0.1", Port = 80, Checks = [new() { Type = CheckKind.Tcp, Rise = 1, Fall = 1 }],
        Hooks = [new() { On = ServerTransition.Down, Command = "page" }],
        Servers = [new() { Address = "10.0.0.31" }, new() { Address = "10.0.0.32" },
            new() { Address = "10.0.0.40", Backup = true }],
    };

    [Fact]
    public void KernelTable_IsReadForAllKindsOfService()
    {
        Assert.Equal(["-t 10.0.0.1:80", "-u [fd00::100]:53", "-f 17"], Kernel.Keys);
        Assert.Equal(new(ForwardingMethod.Nat, 1, 3, 4), Kernel["-t 10.0.0.1:80"].Destinations.Single().Value);
        Assert.Equal(new(ForwardingMethod.Direct, 7), Kernel["-u [fd00::100]:53"].Destinations["[fd00::31]:53"]);
    }

    [Fact]
    public void AdoptedService_GetsAMissingServerOnlyAfterItsCheckPasses()
    {
        var pool = Adopt(Web);
        Assert.Empty(pool.Rules(Kernel));

        pool.Checks.Last().State.Complete(isGood: true, "", default);

        Assert.Equal(["-a -t 10.0.0.1:80 -r 10.0.0.32:80 -m -w 1"], pool.Rules(Kernel));
    }

    [Theory]
    [InlineData(false, "-d -t 10.0.0.1:80 -r 10.0.0.31:80")]
    [InlineData(true, "-e -t 10.0.0.1:80 -r 10.0.0.31:80 -m -w 0")]
    public void LastServerFails_TheBackupIsAddedFirst_AndTheHookRunsOnce(bool quiesce, string removal)
    {
        var pool = Adopt(Web with { Quiesce = quiesce });

        pool.Checks.First().State.Complete(isGood: false, "refused", default);

        Assert.Equal(["-a -t 10.0.0.1:80 -r 10.0.0.40:80 -m -w 1", removal], pool.Rules(Kernel).Take(2));
        Assert.Equal([1, 0], [pool.TakeHooks().Count, pool.TakeHooks().Count]);
    }

    [Theory]
    [InlineData("sh")]
    [InlineData("mh")]
    public void HashingScheduler_SkipsQuiescedServers_AndHasNoIdleBackup(string scheduler)
    {
        var rules = Adopt(Web with { Scheduler = scheduler, Quiesce = true }).Rules(Kernel).ToList();

        Assert.Equal($"-E -t 10.0.0.1:80 -s {scheduler} -b {scheduler}-fallback", rules[0]);
        Assert.DoesNotContain(rules, static rule => rule.Contains("10.0.0.40", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Persistence_MustExpireOnlyIfFailedServersStayInTheTable(bool quiesce) => Assert.Equal(
        quiesce, Adopt(Web with { Quiesce = quiesce, Persistence = TimeSpan.FromMinutes(5) }).NeedsTemplateExpiry);

    [Theory]
    [InlineData(true, ServiceFinding.VirtualServerDown)]
    [InlineData(false, ServiceFinding.RealServersDown)]
    public void EmptyService_IsAnOutageOnlyOnTheActiveNode(bool isActive, string kind) =>
        Assert.Equal(
            kind, Director.FindProblems(Adopt(Web).Describe("s1", []) with { IsActive = isActive }).Single().Kind);

    private static ServerPool Adopt(VirtualServer service)
    {
        var pool = new ServerPool(service, Kernel, default);
        pool.NoteApplied();
        return pool;
    }
}
