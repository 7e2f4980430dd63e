using System.Text.Json;
using Ha.Web.Client;
using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>What is said of HAProxy, and what a change of a server would mean for clients.</summary>
public sealed class HaproxyTextTests
{
    [Fact]
    public void DisablingTheLastServer_IsDisruptive()
    {
        var haproxy = Of(SampleHaproxy.Server("web1"), SampleHaproxy.Server("web2", HaproxyServerState.Down));

        var plan = new ServerPlan(haproxy, [haproxy.Servers[0]]).Disable();

        Assert.Contains("No other server in app is up. Clients will get errors.", plan.Effects);
        Assert.True(plan is { IsDisruptive: true, CanEnd: true });
        Assert.Equal("""{"state":"maintenance","force":true,"resource":"haproxy","reason":"why"}""", Body(plan));
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void DrainingSeveralServers_SendsOneRequestEach_AndIsDisruptiveIfNoneRemains(int count, bool isDisruptive)
    {
        var haproxy = Of();

        var plan = new ServerPlan(haproxy, haproxy.Servers[..count]).Drain();

        Assert.Equal(isDisruptive, plan.IsDisruptive);
        Assert.True(((ServerStateChange)plan.Request("", null).Body!).Graceful);
        Assert.Equal(isDisruptive, ((ServerStateChange)plan.Request("", null).Body!).Force == true);
        Assert.Equal(Enumerable.Range(1, count).Select(number => $"api/v1/haproxy/servers/app/web{number}/state"),
            plan.Preceding.Append(plan.Request).Select(request => request("", null).Path));
    }

    [Fact]
    public void DrainingAServerThatAnotherServiceUses_NamesThatService()
    {
        var status = SampleHaproxy.On("s1", SampleHaproxy.Server("web1"));
        var haproxy = new HaproxyOnNodes(Of().Resource, ["s1"],
            [status with { Backends = [status.Backends[0], status.Backends[0] with { Name = "ha.admin" }] }]);

        var plan = new ServerPlan(haproxy, [haproxy.Servers[0]]);

        Assert.Equal("ha.admin/web1", Assert.Single(plan.Twins).Id);
        Assert.Contains(plan.Drain().Effects, static effect => effect.Contains("admin"));
    }

    [Fact]
    public void Enabling_HasNoEnd()
    {
        var plan = new ServerPlan(Of(), [Of().Servers[0]]).Enable();

        Assert.False(plan.CanEnd);
        Assert.Equal("""{"state":"ready","graceful":true,"resource":"haproxy","reason":"why"}""", Body(plan));
    }

    [Fact]
    public void Weight_IsSetForATimeOrGivenBack()
    {
        var plan = new ServerPlan(Of(), [Of().Servers[0]]);

        Assert.Equal((true, false), (plan.Weigh(10).CanEnd, plan.Weigh(null).CanEnd));
        Assert.Equal("""{"weight":10,"until":"2026-11-22T12:30:00+00:00","resource":"haproxy","reason":"why"}""",
            Body(plan.Weigh(10), SampleCluster.Then.AddMinutes(30)));
        Assert.Equal("""{"configuredWeight":true,"resource":"haproxy","reason":"why"}""", Body(plan.Weigh(null)));
    }

    [Fact]
    public void ServerLines_JoinTheNodesReports_AndAddUpTheirCounters()
    {
        var haproxy = new HaproxyOnNodes(Of().Resource, ["s1", "s2", "s3"],
            [SampleHaproxy.On("s2", SampleHaproxy.Server("web2", HaproxyServerState.Down)), SampleHaproxy.On("s1")]);

        var web2 = haproxy.Servers[1];

        Assert.Equal(["app/web1", "app/web2"], haproxy.Servers.Select(server => server.Id));
        Assert.Equal([HaproxyServerState.Up, HaproxyServerState.Down, null], web2.OnNodes.Select(one => one?.State));
        Assert.Equal((true, true, 4, 1), (web2.HasProblem, web2.IsServing, web2.Errors, web2.CheckMs));
        Assert.Equal([web2], haproxy.Servers.Where(server => server.Matches(" DOWN  app/ .2.12")));
    }

    [Theory]
    [InlineData(999, "999")]
    [InlineData(81_324, "81,324")]
    [InlineData(5_600_000, "5.6 million")]
    public void Count_IsReadAtAGlance(long number, string expected) =>
        Assert.Equal(expected, HaproxyAppearance.Count(number));

    [Fact]
    public void FilesThatWereNotReadYet_AreAWarning() => Assert.Equal(
        (Tone.Warning, "Changed"),
        HaproxyAppearance.Of(SampleHaproxy.On("s1").Configuration with { IsLoaded = false }) is var appearance
            ? (appearance.Tone, appearance.Text) : default);

    private static HaproxyOnNodes Of(params ImmutableArray<HaproxyServer> servers) => new(
        SampleHaproxy.Cluster(SampleCluster.Then).Groups[0].Resources[1], ["s1", "s2"],
        [SampleHaproxy.On("s1", servers)]);

    private static string Body(CommandPlan plan, DateTimeOffset? until = null) =>
        JsonSerializer.Serialize(plan.Request("why", until).Body, typeof(ServerStateChange), ApiSession.Json);
}
