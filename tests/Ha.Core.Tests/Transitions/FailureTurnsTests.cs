using System.Collections.Immutable;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Scheduling;
using Ha.Core.Tests.ClusterConfiguration;

namespace Ha.Core.Tests.Transitions;

/// <summary>Which node tries again when a group has failed on all of them, or what it needs there has.</summary>
public sealed class FailureTurnsTests
{
    private static readonly ActiveConfiguration Configuration = DocumentCompiler.Compile(Documents.Good(
        """
        {
          "options": { "noQuorumPolicy": "ignore" },
          "resourceDefaults": { "migrationThreshold": 3 },
          "resources": [
            { "id": "address", "type": "builtin:vip", "parameters": { "address": "10.0.0.1" } },
            { "id": "proxy", "type": "systemd:proxy" },
            { "id": "web", "type": "systemd:web" }
          ],
          "groups": [ { "id": "shop", "members": [ "address", "proxy" ] } ],
          "clones": [ { "id": "webs", "resource": "web" } ],
          "locations": [ { "id": "shop-s1", "resource": "shop", "node": "s1", "score": 100 } ],
          "colocations": [ { "id": "with-web", "resource": "shop", "with": "webs", "score": "INFINITY" } ]
        }
        """), ["s1", "s2"]);

    [Theory]
    [InlineData(ResourceState.Stopped)]
    [InlineData(ResourceState.Started)]
    public void NodeWhoseTurnItIs_KeepsItWhileTheGroupStarts(ResourceState address)
    {
        var state = new ClusterState
        {
            Nodes =
            [
                Node("s1", Report("address"), Report("proxy"), Recovered("web", failedMs: 50_000)),
                Node("s2", Report("address", address), Report("proxy") with { Failures = Failed(100_000) },
                    Recovered("web", failedMs: 60_000)),
            ],
            HaveQuorum = true, Intents = ClusterIntents.None, At = DateTimeOffset.UnixEpoch.AddDays(20_000),
        };

        var placements = GroupPlacements.Read(Configuration, state, TransitionPlanner.Plan(Configuration, state).Plan);

        Assert.Equal("s2", placements.First(one => one.Group == "shop").Node);
    }

    private static NodeSituation Node(string name, params ResourceReport[] reports) =>
        new() { Name = name, Presence = NodePresence.Member, Resources = [.. reports] };

    // It has failed too often, and runs again.
    private static ResourceReport Recovered(string resource, long failedMs) =>
        Report(resource, ResourceState.Started) with { ActiveForMs = failedMs - 1_000, Failures = Failed(failedMs) };

    private static ImmutableArray<FailureReport> Failed(long ageMs) =>
        [new FailureReport("monitor_10000", 3, ageMs, "it ended") { InARow = 3 }];

    private static ResourceReport Report(string resource, ResourceState state = ResourceState.Stopped) => new()
    {
        Id = resource, State = state,
        History =
        [
            new OperationReport(OperationKind.Probe, 0, state == ResourceState.Started
                ? OperationOutcome.Succeeded : OperationOutcome.NotRunning, 200_000,
                Configuration.Find(resource)!.Digest, IsLastFailure: false),
        ],
    };
}
