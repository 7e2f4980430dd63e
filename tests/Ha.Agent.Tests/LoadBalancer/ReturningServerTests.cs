using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Servers that leave maintenance, in a real HAProxy.</summary>
public sealed class ReturningServerTests : IDisposable
{
    private readonly ServiceCluster cluster = new();
    private readonly ServerIntents intents = new();
    private readonly RunningServices haproxy;

    public ReturningServerTests() => haproxy = new(cluster);

    public void Dispose()
    {
        haproxy.Dispose();
        cluster.Dispose();
    }

    [Fact]
    public void BeforeItsNextCheck_AServerGetsClientsOnlyIfNoOtherIsLeft()
    {
        StartAndEnable(new() { Type = ServerCheckType.Tcp, Interval = "5min" });
        Assert.Equal(["9002"], Ports());

        Disable("b");
        Assert.Equal(["9001"], Ports());
    }

    [Fact]
    public void AfterAPassedCheck_AServerGetsClients()
    {
        StartAndEnable(new() { Type = ServerCheckType.Tcp, Interval = "500ms", Fall = 1 });

        Wait.Until(() => Ports() is ["9001", "9002"], "clients on both servers");
    }

    [Fact]
    public void WithoutACheck_AServerGetsClientsImmediately()
    {
        StartAndEnable(new() { Type = ServerCheckType.None });

        Assert.Equal(["9001", "9002"], Ports());
    }

    private void StartAndEnable(ServerCheck check)
    {
        File.AppendAllText(cluster.MainFile, "global\n max-spread-checks 1\n");
        cluster.Put(Site("app") with
        {
            Check = check,
            Servers =
                [new() { Address = "127.0.0.1:9001", Name = "a" }, new() { Address = "127.0.0.1:9002", Name = "b" }],
        });
        haproxy.Start();
        Wait.Until(() => !haproxy.Ask("show stat").Contains("INI,"), "the first checks");
        Disable("a");
        Disable();
    }

    private void Disable(params string[] servers)
    {
        intents.Wanted = [.. servers.Select(static server => new ServerIntent
        {
            Backend = "ha.app", Server = server, State = HaproxyServerAdmin.Maintenance, Actor = "anna", Reason = "",
            At = default,
        })];
        Assert.Empty(intents.Apply(command =>
            RuntimeSocket.QueryMaster(cluster.Folder.File("s1"), TimeSpan.FromSeconds(30), $"@1 {command}"))!.Value);
    }

    private List<string?> Ports() =>
        [.. Enumerable.Range(0, 4).Select(_ => haproxy.Get("http://app.test/").Header("port")).Distinct().Order()];
}
