using System.Collections.Immutable;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Tests;
using static Ha.Agent.Tests.LocalInstall.InstalledServices;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>Intents and health across the reloads and restarts of a real HAProxy.</summary>
public sealed class ServerTableTests : IDisposable
{
    private const int Dead = 9200, Seconds = 50;

    private InstalledServices node = new();
    private ImmutableArray<ServerIntent> intents = [];

    public enum Interruption { Reload, ReloadByHand, Restart, Crash, NewAgent, ReloadWithoutAgent }

    private HaproxyBench Bench => node.Bench;

    public void Dispose() => node.Dispose();

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void ReloadOrRestart_AtAnyPoint_ReachesTheSameState() => Assert.All(Rounds.Seeds(3), seed =>
    {
        var random = new Random(seed);
        node.Dispose();
        (node, intents) = (new(), []);
        Define(Server(9100), Server(Dead));
        for (var step = 1; step <= 8; step++)
        {
            // Only the first agent installs files here, so the agent is replaced in the last steps.
            if (step < 6 && random.Next(2) == 0) ChangeServers(random, (random.Next(3) == 0 ? Dead : 9100) + step);
            else ChangeIntent(random);
            // Half of the interruptions come before the change has settled.
            var hasSettled = random.Next(2) == 0;
            if (hasSettled) AwaitExpected();
            Interrupt((Interruption)random.Next(step < 6 ? 4 : 6));
            if (hasSettled) Assert.Equal(Expected(), Actual());
            AwaitExpected();
        }
    });

    [Theory]
    [InlineData(Interruption.Reload)]
    [InlineData(Interruption.ReloadByHand)]
    [InlineData(Interruption.Restart)]
    [InlineData(Interruption.Crash)]
    [InlineData(Interruption.ReloadWithoutAgent)]
    public void ServerThatIsDown_StaysDown_UntilItsChecksPass(Interruption interruption)
    {
        // The server passes its first check, but needs another.
        node.Service = node.Service with { Check = node.Service.Check! with { Interval = "1h", Rise = 9 } };
        Define(Server(9100));
        Wait.Until(() => node.Servers is [{ Check.Result: "L4OK" }], "the first check");
        Bench.Query("set server ha.shop/127.0.0.1:9100 health down");
        Observe();

        Interrupt(interruption);

        Assert.Equal(HaproxyServerState.Down, node.Servers[0].State);
    }

    [Fact]
    public void Overrides_ReachAWorkerThatNoAgentInstructs_AndEndUnderTheNextAgent()
    {
        node.Service = node.Service with { Check = new() { Type = ServerCheckType.None } };
        Define(Server(9100), Server(9101), Server(9102) with { Weight = 9 });
        Want(Intent(9100, HaproxyServerAdmin.Maintenance, null), Intent(9101, HaproxyServerAdmin.Drain, null),
            Intent(9102, null, 50));
        AwaitExpected();

        Bench.RestartAgent();
        ReloadByHand();
        Assert.Equal(Expected(), Actual());

        Want();
        Bench.Run(OperationKind.Probe);
        AwaitExpected();
    }

    [Fact]
    public void StateThatAScriptHasSet_IsLeftAlone()
    {
        Define(Server(9100), Server(9101));
        Bench.Query("set server ha.shop/127.0.0.1:9100 state drain");

        Want(Intent(9101, null, 5));

        Wait.Until(() => node.Servers is [{ Admin: HaproxyServerAdmin.Drain }, { Weight: 5 }], "the weight applies");
    }

    private static ServerIntent Intent(int port, HaproxyServerAdmin? state, int? weight) => new()
    {
        Backend = "ha.shop", Server = $"127.0.0.1:{port}", State = state, Weight = weight, Actor = "anna", Reason = "",
        At = default,
    };

    private void ChangeServers(Random random, int port)
    {
        var servers = node.Service.Servers;
        var at = random.Next(servers.Length);
        Define(random.Next(3) switch
        {
            0 when servers.Length > 1 => servers.RemoveAt(at),
            1 => servers.SetItem(at, servers[at] with { Weight = random.Next(1, 9) }),
            _ => servers.Add(Server(port)),
        });
    }

    private void ChangeIntent(Random random)
    {
        var name = node.Service.Servers[random.Next(node.Service.Servers.Length)].Address;
        var state = (HaproxyServerAdmin)random.Next(3);
        var intent = Intent(0, state == HaproxyServerAdmin.Ready ? null : state,
            random.Next(2) == 0 ? random.Next(10, 99) : null) with { Server = name };
        var others = intents.RemoveAll(other => other.Server == name);
        Want(intent is { State: null, Weight: null } ? others : others.Add(intent));
    }

    private void Interrupt(Interruption interruption)
    {
        switch (interruption)
        {
            case Interruption.Reload:
                Assert.Null(Bench.Reload());
                break;
            case Interruption.ReloadByHand:
                ReloadByHand();
                break;
            case Interruption.Restart or Interruption.Crash:
                if (interruption == Interruption.Crash)
                    Bench.Host.Run(() => HaproxyProcesses.Kill(Bench.Settings, HaproxyBench.Limit));
                Bench.Run(OperationKind.Stop);
                Assert.Equal(OperationOutcome.Succeeded, Bench.Run(OperationKind.Start).Outcome);
                break;
            default:
                Bench.RestartAgent();
                if (interruption == Interruption.ReloadWithoutAgent) ReloadByHand();
                break;
        }

        // The engine follows each start and probe with the intents.
        Bench.Run(OperationKind.Probe);
        Want(intents);
    }

    private void ReloadByHand()
    {
        var worker = Bench.FindWorker();
        RuntimeSocket.QueryMaster(Bench.Socket, HaproxyBench.Limit, "reload");
        Wait.Until(() => Bench.Status().Process is { } next && next.Pid != worker, "a new worker responds", Seconds);
    }

    private void Define(params ImmutableArray<ServiceServer> servers)
    {
        node.Service = node.Service with { Servers = servers };
        node.Install();
    }

    private void Want(params ImmutableArray<ServerIntent> wanted) =>
        Bench.Instances.Apply(new ApplyServerIntents(HaproxyBench.Id, intents = wanted));

    private void AwaitExpected()
    {
        Wait.Until(() => Actual().SequenceEqual(Expected()),
            () => $"{string.Join(", ", Expected())}; not {string.Join(", ", Actual())}", Seconds);
        Observe();
    }

    private void Observe() => Wait.Until(
        Bench.Instances.Find(HaproxyBench.Id)!.Operations.ReconcileServersIfIdle, "an observation", Seconds);

    private List<(string, HaproxyServerAdmin, int?, bool IsDown)> Expected() =>
    [
        .. from server in node.Service.Servers
           let intent = intents.FirstOrDefault(one => one.Server == server.Address)
           let state = intent?.State ?? HaproxyServerAdmin.Ready
           orderby server.Address
           select (server.Address, state, (int?)(intent?.Weight ?? server.Weight ?? 1),
               state != HaproxyServerAdmin.Maintenance && server.Address.Contains(":92")),
    ];

    private List<(string, HaproxyServerAdmin, int?, bool IsDown)> Actual() =>
    [
        .. from server in node.Servers
           orderby server.Name
           select (server.Name, server.Admin, server.UserWeight, server.State == HaproxyServerState.Down),
    ];
}
