using System.Collections.Immutable;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Scheduling.WhatIf;
using Ha.Core.Tests.ClusterConfiguration;

namespace Ha.Core.Tests.WhatIf;

/// <summary>What an operator is shown before another configuration takes the place of the one that holds.</summary>
public sealed class SimulatedReconfigurationTests
{
    private static readonly ImmutableArray<string> Nodes = ["s1", "s2"];

    private const string Present = """
        {
          "resources": [
            { "id": "address", "type": "builtin:vip", "parameters": { "address": "192.168.1.100", "prefix": "24" } },
            { "id": "haproxy", "type": "heartbeat:haproxy" }
          ],
          "groups": [ { "id": "web", "members": [ "address", "haproxy" ] } ]
        }
        """;

    private const string Added = ", { \"id\": \"report\", \"type\": \"heartbeat:report\" } ]";

    [Fact]
    public void ServiceIsAddedAtTheEnd_WhatServesGoesOn()
    {
        var walk = Assume(Present.Replace("\"heartbeat:haproxy\" }\n  ]", "\"heartbeat:haproxy\" }" + Added,
            StringComparison.Ordinal).Replace("\"haproxy\" ]", "\"haproxy\", \"report\" ]", StringComparison.Ordinal));

        Assert.Equal(["start report on s1"], Changes(walk));
        AssertEffect(walk, ServiceEffect.Unaffected);
    }

    [Fact]
    public void ServiceIsAddedInBetween_WhatIsBehindItStopsMeanwhile()
    {
        var walk = Assume(Present.Replace("\"heartbeat:haproxy\" }\n  ]", "\"heartbeat:haproxy\" }" + Added,
            StringComparison.Ordinal).Replace("\"haproxy\" ]", "\"report\", \"haproxy\" ]", StringComparison.Ordinal));

        Assert.Equal(["stop haproxy on s1", "start report on s1", "start haproxy on s1"], Changes(walk));
        AssertEffect(walk, ServiceEffect.Interrupted);
    }

    [Fact]
    public void ServiceGetsAnotherId_NothingIsStopped()
    {
        var walk = Assume(Present.Replace("\"haproxy\"", "\"proxy\"", StringComparison.Ordinal));

        Assert.Empty(Changes(walk));
        AssertEffect(walk, ServiceEffect.Unaffected);
    }

    [Fact]
    public void GroupIsTakenOut_ItStopsFromLastToFirst() =>
        Assert.Equal(["stop haproxy on s1", "stop address on s1"], Changes(Assume("{ }")));

    private static SimulatedWalk Assume(string document)
    {
        var (present, next) = (Compile(Present), Compile(document));
        var empty = RunningCluster.Empty([.. Nodes]);
        empty = empty with { Nodes = [.. empty.Nodes.Select(static node => node with { Resources = [] })] };
        var state = SimulatedReconfiguration.Adopt(present, next, SimulatedWalk.Run(present, empty, empty).End);
        return SimulatedWalk.Run(next, state, state);
    }

    private static ActiveConfiguration Compile(string document) =>
        DocumentCompiler.Compile(Documents.Good(document), Nodes);

    private static void AssertEffect(SimulatedWalk walk, ServiceEffect effect)
    {
        var group = Assert.Single(walk.Groups);
        Assert.Equal((effect, "s1", "s1"),
            (group.Effect, string.Join(' ', group.Before), string.Join(' ', group.After)));
    }

    private static IEnumerable<string> Changes(SimulatedWalk walk) => walk.Transitions
        .SelectMany(static one => one.Waves.SelectMany(wave => wave.Select(number =>
            one.Decided.Graph.Actions.First(action => action.Number == number))))
        .Where(static one => one.Kind is OperationKind.Start or OperationKind.Stop)
        .Select(static one => $"{(one.Kind == OperationKind.Start ? "start" : "stop")} {one.Resource} on {one.Node}");
}
