using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Policy.Model;
using Ha.Core.Scheduling;
using Ha.Core.Tests.ClusterConfiguration;

namespace Ha.Core.Tests.Transitions;

/// <summary>
/// Plans for groups that have to do with each other, made in the middle of the last plan: what is under way counts.
/// </summary>
public sealed class TiedGroupsTests
{
    // A shop needs a database, wherever that runs; its addresses follow each other.
    private const string Shop =
        """
        {
          "options": { "noQuorumPolicy": "ignore", "failback": false },
          "resourceDefaults": { "multipleActive": "stopUnexpected" },
          "resources": [
            { "id": "data", "type": "builtin:vip", "parameters": { "address": "10.0.0.1" } },
            { "id": "database", "type": "systemd:database" },
            { "id": "north", "type": "builtin:vip", "parameters": { "address": "10.0.0.2" } },
            { "id": "south", "type": "builtin:vip", "parameters": { "address": "10.0.0.3" } },
            { "id": "shop", "type": "systemd:shop" }
          ],
          "groups": [
            { "id": "backend", "members": [ "data", "database" ] },
            { "id": "frontend", "members": [ "north", "south", "shop" ] }
          ],
          "locations": [ { "id": "backend-s1", "resource": "backend", "node": "s1", "score": 100 } ],
          "orders": [ { "id": "database-first", "first": "backend", "then": "frontend" } ]
        }
        """;

    private static readonly ActiveConfiguration Configuration =
        DocumentCompiler.Compile(Documents.Good(Shop), ["s1", "s2"]);

    [Fact]
    public void WhatComesAfterAGroup_WaitsForAStartOfItThatIsUnderWay()
    {
        var graph = Plan(Node("s1", Runs("data"), Starts("database")), Node("s2"));

        Assert.True(Waits(graph, "start north on s2", "start database on s1"), graph.ToString());
        Assert.True(Waits(graph, "start south on s2", "start database on s1"), graph.ToString());
    }

    [Fact]
    public void Member_WaitsForEveryAddressThatIsStillBeingStarted()
    {
        // Started together, the second address was quicker than the first.
        var graph = Plan(
            Node("s1", Runs("data"), Runs("database")), Node("s2", Starts("north"), Runs("south")));

        Assert.True(Waits(graph, "start shop on s2", "start north on s2"), graph.ToString());
    }

    [Fact]
    public void OfTwoCopies_TheOneThatStaysIsNotStoppedWhileTheOtherStops()
    {
        var graph = Plan(
            Node("s1", Stops("data"), Runs("database", 90_000)), Node("s2", Runs("data"), Runs("database")));

        Assert.DoesNotContain(graph.Actions, action => action is { Kind: OperationKind.Stop, Node: "s2" });
    }

    [Fact]
    public void GroupThatMoves_IsStoppedAfterWhatComesAfterIt()
    {
        var moved = ClusterIntents.None with
        {
            Pins = ClusterIntents.None.Pins.Add("backend", "s1").Add("frontend", "s1"),
        };

        var graph = Plan(moved, Node("s1", Stops("data"), Stops("north")), Node("s2",
            Runs("data"), Runs("database"), Runs("north"), Runs("south"), Runs("shop")));

        Assert.True(Waits(graph, "stop database on s2", "stop north on s2"), graph.ToString());
    }

    [Fact]
    public void OperatorsChoice_HoldsAgainstTheLongerService()
    {
        var moved = ClusterIntents.None with { Pins = ClusterIntents.None.Pins.Add("backend", "s2") };

        var graph = Plan(moved, Node("s1", Runs("data", 90_000), Runs("database", 90_000)),
            Node("s2", Runs("data"), Runs("database")));

        Assert.DoesNotContain(graph.Actions, action => action is { Kind: OperationKind.Stop, Node: "s2" });
    }

    [Fact]
    public void WhatComesAfterAGroup_WaitsForItsReprobe()
    {
        var graph = Plan(Node("s1", Runs("data"), Runs("database") with { Busy = OperationKind.Probe }), Node("s2"));

        Assert.True(Waits(graph, "start north on s2", "probe database on s1"), graph.ToString());
    }
    [Fact]
    public void WhatOthersHaveAgainstANode_IsReported()
    {
        var text = Shop.Replace("\"orders\": [", """
            "colocations": [ { "id": "apart", "resource": "frontend", "with": "backend", "score": "-INFINITY" } ],
            "orders": [
            """, StringComparison.Ordinal)
            .Replace("\"failback\": false", "\"failback\": true", StringComparison.Ordinal);
        var configuration = DocumentCompiler.Compile(Documents.Good(text), ["s1", "s2"]);
        var state = State(ClusterIntents.None, Node("s1", Runs("data"), Runs("database")),
            Node("s2", Runs("north"), Runs("south"), Runs("shop")));

        var plan = TransitionPlanner.Plan(configuration, state).Plan;

        var leading = plan.Placements.First(placement => placement.Group == "data");
        Assert.Equal(("s1", PlacementKind.HighestScore), (leading.Node, leading.Kind));
        Assert.Equal([NodeReason.Preferred, new(NodeReasonKind.Running)], leading.Candidates[0].Favoring);
        Assert.Equal([new(NodeReasonKind.DependentAvoids, "database")], Assert.Single(leading.Excluded).Against);
        Assert.Equal(leading.Reason,
            GroupPlacements.Read(configuration, state, plan).First(group => group.Group == "backend").Reason);
    }

    [Fact]
    public void SettledGroup_StaysWhereItWasPutAsLongAsItCanRunThere()
    {
        var running = Node("s1", Runs("data"), Runs("database"));
        var placement = new GroupPlacement("backend", ["s2"], Blocked: false, "was decided");

        var moved = Settle(placement, running, Node("s2"));
        var kept = Settle(placement, running, Node("s2") with { Leaving = true });

        Assert.Equal("s2", moved);
        Assert.Equal("s1", kept);
    }

    private static string? Settle(
        GroupPlacement placement, params ReadOnlySpan<NodeSituation> nodes)
    {
        var state = State(ClusterIntents.None, nodes) with { Settled = [placement] };
        var decided = TransitionPlanner.Plan(Configuration, state);
        return GroupPlacements.Read(Configuration, state, decided.Plan)
            .First(one => one.Group == placement.Group).Node;
    }

    private static bool Waits(TransitionGraph graph, string later, string earlier)
    {
        var first = graph.Actions.Single(action => action.Title == earlier).Number;
        var prerequisites = graph.ExpandPrerequisites();
        var open = new Stack<int>([graph.Actions.Single(action => action.Title == later).Number]);
        while (open.TryPop(out var next))
        {
            if (next == first) return true;
            foreach (var before in prerequisites[next]) open.Push(before);
        }

        return false;
    }

    private static TransitionGraph Plan(params ReadOnlySpan<NodeSituation> nodes) =>
        Plan(ClusterIntents.None, nodes);

    private static TransitionGraph Plan(ClusterIntents intents, params ReadOnlySpan<NodeSituation> nodes) =>
        TransitionPlanner.Plan(Configuration, State(intents, nodes)).Graph;

    private static ClusterState State(ClusterIntents intents, params ReadOnlySpan<NodeSituation> nodes) => new()
    {
        Nodes = [.. nodes], HaveQuorum = true, Intents = intents, At = DateTimeOffset.UnixEpoch.AddDays(20_000),
    };


    // What is not named was looked for and not found.
    private static NodeSituation Node(string name, params ResourceReport[] reports) => new()
    {
        Name = name, Presence = NodePresence.Member,
        Resources =
        [
            .. Configuration.Groups.SelectMany(group => group.Resources).Select(resource =>
                reports.FirstOrDefault(report => report.Id == resource.Id) ?? Report(
                    resource.Id, ResourceState.Stopped, OperationKind.Probe, OperationOutcome.NotRunning)),
        ],
    };

    private static ResourceReport Runs(string resource, long forMs = 60_000) =>
        Report(resource, ResourceState.Started, OperationKind.Start, OperationOutcome.Succeeded) with
        {
            ActiveForMs = forMs,
        };

    private static ResourceReport Stops(string resource) =>
        Runs(resource) with { State = ResourceState.Stopping, Busy = OperationKind.Stop, ActiveForMs = 0 };

    private static ResourceReport Starts(string resource) =>
        Report(resource, ResourceState.Starting, OperationKind.Probe, OperationOutcome.NotRunning) with
        {
            Busy = OperationKind.Start,
        };

    private static ResourceReport Report(
        string resource, ResourceState state, OperationKind kind, OperationOutcome outcome) => new()
    {
        Id = resource, State = state,
        History =
        [
            new OperationReport(kind, 0, outcome, 60_000, Configuration.Find(resource)!.Digest, IsLastFailure: false),
        ],
    };
}
