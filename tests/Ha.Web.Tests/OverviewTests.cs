using Ha.Core.Catalog;
using Ha.Web.Client;
using Ha.Web.Components.Overview;
using static Ha.Web.Tests.RenderedPage;

namespace Ha.Web.Tests;

/// <summary>The overview rendered from pictures of the cluster, without a browser.</summary>
public sealed class OverviewTests
{
    private static readonly ClusterSnapshot AtRest = SampleCluster.AtRest();

    [Fact]
    public async Task NothingReceivedYet_SaysWhatItWaitsFor()
    {
        var html = await RenderAsync(Live(null) with { State = FeedState.Connecting });

        Assert.Contains("Loading cluster state", html, StringComparison.Ordinal);
        Assert.Contains("Connecting to s1:8443", html, StringComparison.Ordinal);
        Assert.DoesNotContain("Online", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task HealthyCluster_ShowsTheActiveNodeTheReasonAndBothNodes()
    {
        var html = await RenderAsync(Live(AtRest));

        Assert.Contains(">192.168.1.100</h3>", html, StringComparison.Ordinal);
        Assert.Contains("<strong>on s1</strong>", html, StringComparison.Ordinal);
        Assert.Contains(AtRest.Groups[0].Reason, html, StringComparison.Ordinal);
        Assert.Contains("2 of 2 nodes online", html, StringComparison.Ordinal);
        Assert.Contains("Ready for failover", html, StringComparison.Ordinal);
        Assert.Equal(3, Count(html, "<button"));
        Assert.Equal(0, Count(html, "disabled"));
        Assert.DoesNotContain("role=\"alert\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AddressHasMoved_TheNodeItLeftSaysHowManyClientsStay()
    {
        var left = new ClientDrain(12, SampleCluster.Then.AddMinutes(4));

        var html = await RenderAsync(Live(AtRest.WithClientsLeft("s2", left)));

        Assert.Equal(1, Count(html, "12 connections draining, timeout in 4 min"));
    }

    [Fact]
    public async Task NoResourcesConfigured_SaysHowToAddThem()
    {
        var html = await RenderAsync(Live(AtRest with { Groups = [] }));

        Assert.Contains("No resources are configured", html, StringComparison.Ordinal);
        Assert.Contains("haresources", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SplitBrain_RaisesAnAlert()
    {
        var conflict = AtRest.Groups[0] with { State = GroupState.Conflict, ActiveOn = ["s1", "s2"] };

        var html = await RenderAsync(Live(AtRest with { Groups = [conflict] }));

        Assert.Contains("role=\"alert\"", html, StringComparison.Ordinal);
        var problem = ClusterHealthMessages.HealthGroupConflict("192.168.1.100", ["s1", "s2"], conflict.Reason);
        Assert.Contains(problem.Text, html, StringComparison.Ordinal);
        Assert.Contains("on s1 and s2 at once", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task CloneOnEveryNode_ShowsNoFailoverWarning()
    {
        var clone = AtRest.Groups[0] with { State = GroupState.Active, ActiveOn = ["s1", "s2"] };

        var html = await RenderAsync(Live(AtRest with { Groups = [clone] }));

        Assert.Contains("<strong>on s1 and s2</strong>", html, StringComparison.Ordinal);
        Assert.Contains("If one fails, the others continue", html, StringComparison.Ordinal);
        Assert.DoesNotContain("Not ready for failover", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OldPicture_IsMarkedAndOffersNoActions()
    {
        var html = await RenderAsync(Live(AtRest), age: TimeSpan.FromSeconds(12));

        Assert.Contains("overview is-stale", html, StringComparison.Ordinal);
        Assert.Contains("<p class=\"live tone-bad\">", html, StringComparison.Ordinal);
        Assert.Contains("12 s ago", html, StringComparison.Ordinal);
        Assert.Equal(Count(html, "<button"), Count(html, "disabled"));
    }

    [Fact]
    public async Task NoApi_KeepsTheLastPictureAndSaysWhatIsTriedNext()
    {
        var view = Live(AtRest) with
        {
            State = FeedState.Waiting,
            Api = "s2:8443",
            Apis = [new("s1:8443", Refused("s1:8443")), new("s2:8443", Refused("s2:8443"))],
        };

        var html = await RenderAsync(view, age: TimeSpan.FromSeconds(4), lost: TimeSpan.FromSeconds(4));

        Assert.Contains("Disconnected from the cluster.", html, StringComparison.Ordinal);
        Assert.Contains("Trying s2:8443 next.", html, StringComparison.Ordinal);
        Assert.Contains("s1:8443 is unreachable: connection refused", html, StringComparison.Ordinal);
        Assert.Contains("<strong>on s1</strong>", html, StringComparison.Ordinal);
        Assert.Equal(Count(html, "<button"), Count(html, "disabled"));
    }

    [Fact]
    public async Task ShortChangeOfApi_ShowsNoBanner() => Assert.DoesNotContain(
        "Disconnected",
        await RenderAsync(Live(AtRest) with { State = FeedState.Connecting }, lost: TimeSpan.FromMilliseconds(300)),
        StringComparison.Ordinal);

    [Fact]
    public async Task TokenNoLongerAccepted_LeadsToSignIn()
    {
        var fault = ApiFault.OfStatus(System.Net.HttpStatusCode.Unauthorized, "s1:8443");

        var html = await RenderAsync(Live(null) with { State = FeedState.Waiting, Apis = [new("s1:8443", fault)] });

        Assert.Contains("Your token is no longer valid.", html, StringComparison.Ordinal);
        Assert.Contains("href=\"sign-in\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OperationUnderWay_TakesThePlaceOfTheButtons()
    {
        var operation = SampleCluster.Operation("op-1", CommandState.Running, SampleCluster.Then);

        var html = await RenderAsync(Live(AtRest with { Operations = [operation] }));

        Assert.Contains("aria-label=\"Command in progress\"", html, StringComparison.Ordinal);
        Assert.Contains("stop haproxy on s1", html, StringComparison.Ordinal);
        Assert.Contains("Reason: patching", html, StringComparison.Ordinal);
        Assert.Equal(0, Count(html, "<button"));
    }

    [Fact]
    public async Task TransitionUnderWay_ShowsWhyAndItsActions()
    {
        var transition = new TransitionSnapshot(
            "3.s1/12", "s1 died: silent for 30 s.", [new("s2", "haproxy", OperationKind.Start, StepState.Running)]);

        var html = await RenderAsync(Live(AtRest with { Transition = transition }));

        Assert.Contains("s1 died: silent for 30 s.", html, StringComparison.Ordinal);
        Assert.Contains("start haproxy on s2", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task HangingHeartbeatLoop_IsReported() => Assert.Contains(
        "has not run for",
        await RenderAsync(Live(AtRest) with { Alive = new AliveSign(SampleCluster.Then, 42, 4200, 4200) }),
        StringComparison.Ordinal);

    [Fact]
    public async Task TextOfTheCluster_CannotBecomeMarkup()
    {
        var group = AtRest.Groups[0] with { Reason = "<script>alert(1)</script>" };

        var html = await RenderAsync(Live(AtRest with { Groups = [group] }));

        Assert.DoesNotContain("<script>", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NotYetInteractive_OffersNoActions()
    {
        var html = await RenderAsync(Live(AtRest), interactive: false);

        Assert.Equal(Count(html, "<button"), Count(html, "disabled"));
    }

    private static ApiFault Refused(string api) =>
        new(ApiFaultKind.Unreachable, $"{api} is unreachable", "connection refused; check that ha-api is running");

    private static Task<string> RenderAsync(
        ClusterView view, TimeSpan? age = null, TimeSpan lost = default, bool interactive = true) =>
        RenderedPage.OfAsync<ClusterOverview>(view, age, lost, interactive);
}
