using Ha.Core.Catalog;
using Ha.Web.Client;
using Ha.Web.Model;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Asking before acting.</summary>
public sealed class WhatIfPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly string Preferred = SampleCluster.Reason(NodeReasonKind.Preferred).Text;
    private static readonly string Unreachable = SampleCluster.Reason(NodeReasonKind.Unreachable).Text;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task SimulatedNodeFailure_ShowsTheImpactAndTheReasons()
    {
        First.OnSimulate = Second.OnSimulate = request => Results.Json(Death(request), ApiSession.Json);
        First.Moves = Second.Moves =
            [new GroupMove(SampleCluster.Then, 340, SampleCluster.GroupActive(1, "s2").Sentence)];
        var page = await OpenAsync("/what-if");
        await page.AssertAccessibleAsync("nothing is supposed");

        await page.GetByRole(AriaRole.Link, new() { Name = "s1 fails" }).ClickAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "If s1 fails" })).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("Interrupted")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("30 s to detect the failure of s1, then under 0.4 s (last move)"))
            .ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText($"s2: selected: {Preferred}")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("start haproxy on s2")).ToBeVisibleAsync();
        Assert.EndsWith("/what-if?fail=s1", page.Url, StringComparison.Ordinal);
        await page.AssertAccessibleAsync("one node dies");
        await page.AssertFitsPhoneAsync();

        await page.GetByRole(AriaRole.Link, new() { Name = "s1 fails" }).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "If s1 fails" })).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task RejectedSimulation_ShowsTheReason()
    {
        First.OnSimulate = Second.OnSimulate =
            _ => FakeApi.Problem(400, "The request cannot be read", "No node would remain.");

        var page = await OpenAsync("/what-if?fail=s1&fail=s2", ColorScheme.Dark);

        await Assertions.Expect(page.GetByText("No node would remain.")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("refused");
    }

    [Fact]
    public async Task DrillIsConfirmed_TheClusterBeginsIt_AndItsReportComesByItself()
    {
        First.OnCommand = Second.OnCommand = _ => Results.Json(
            Tried(DateTimeOffset.UtcNow) with { EndedAt = null }, ApiSession.Json, statusCode: 201);
        var page = await OpenAsync("/what-if");
        await Assertions.Expect(page.GetByText("No drills yet.")).ToBeVisibleAsync();

        await page.GetByRole(AriaRole.Button, new() { Name = "Switchover" }).ClickAsync();
        await Assertions.Expect(page.GetByText("moves from s1 to s2, and back.")).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Run drill" }).ClickAsync();

        await Assertions.Expect(page.GetByText("Drill started.")).ToBeVisibleAsync();
        var request = Assert.Single(First.Commands.Concat(Second.Commands));
        Assert.Equal(("drill", "move"), (request.What, request.Body.GetProperty("kind").GetString()));
        First.Drills = Second.Drills = [Tried(DateTimeOffset.UtcNow)];
        await Assertions.Expect(page.GetByText("longest client wait 7 ms, 0 of 900 connections failed"))
            .ToBeVisibleAsync();
        await page.AssertAccessibleAsync("a drill was tried");
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    public void Address_SaysWhatIsAssumed()
    {
        var query = WhatIfQuery.Parse("http://localhost/what-if?fail=s1&broken=haproxy%40s2&unknown=x");

        Assert.Equal("s1", Assert.Single(query.Request.FailNodes!.Value));
        Assert.Equal("haproxy@s2", Assert.Single(query.Request.FailResources!.Value));
        Assert.Empty(query.Request.Standby!.Value);
        Assert.Equal("what-if?fail=s1&broken=haproxy@s2", query.Link);
        Assert.Equal("what-if?broken=haproxy@s2",
            query.Choices(SampleCluster.AtRest()).Single(choice => choice.IsSupposed).Next.Link);
    }

    [Fact]
    public void PairWithAWitness_OffersItsFailure_AndThatOfTheLink()
    {
        var query = WhatIfQuery.Parse("http://localhost/what-if");

        Assert.Equal((1, 0), Offered(SampleCluster.AtRest()));
        Assert.Equal((1, 1), Offered(SampleCluster.AtRest() with { Arbiter = new("s1", SampleCluster.Then, null) }));

        (int Link, int Witness) Offered(ClusterSnapshot cluster)
        {
            var requests = query.Choices(cluster)
                .Select(static choice => WhatIfQuery.Parse($"http://localhost/{choice.Next.Link}").Request).ToList();
            return (requests.Count(static one => one.FailLink == true),
                requests.Count(static one => one.FailWitness == true));
        }
    }

    internal static DrillReport Tried(DateTimeOffset now) => new()
    {
        Id = "s2-1", Kind = DrillKind.Move, Group = "192.168.1.100/24/eth0:0", Address = "192.168.1.100:80", On = "s1",
        From = "s2", Actor = "anna", StartedAt = now.AddSeconds(-9), EndedAt = now, Tried = 900, LongestMs = 7.2,
        ServedBy = "s1",
    };

    internal static Simulation Death(SimulationRequest request) => new()
    {
        Suppositions = [.. request.FailNodes!.Value.Select(node => $"{node} fails")],
        Groups =
        [
            new SimulatedFate("192.168.1.100/24/eth0:0", ServiceEffect.Interrupted, ["s1"], ["s2"], $"s1 {Unreachable}",
            [
                new NodeVerdict("s1", IsChosen: false, CanRun: false, [Unreachable]),
                new NodeVerdict("s2", IsChosen: true, CanRun: true, [Preferred]),
            ]),
        ],
        Steps =
        [
            new SimulatedStep(1, "s2", "192.168.1.100/24/eth0:0", OperationKind.Start),
            new SimulatedStep(2, "s2", "haproxy", OperationKind.Start),
        ],
        Remarks = [],
        Settles = true,
    };
}
