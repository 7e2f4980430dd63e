using System.Text.Json;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Scheduling;
using Ha.Core.Scheduling.WhatIf;
using Ha.Core.Tests.ClusterConfiguration;

namespace Ha.Core.Tests.WhatIf;

/// <summary>What-if: the real planner and transition engine on a supposed state, every step succeeding.</summary>
public sealed class SimulatedWalkTests
{
    private const string Vip = "192.168.1.100/24/eth0:0";

    private readonly RunningCluster two = new("s1", "s2");
    private readonly RunningCluster three = new("s1", "s2", "s3");

    [Fact]
    public void NothingIsAssumed_NothingIsToBeDone()
    {
        var walk = two.Walk();

        Assert.True(walk.Settles);
        Assert.True(Assert.Single(walk.Transitions).Decided.Graph.IsEmpty);
        Assert.Equal(ServiceEffect.Unaffected, Assert.Single(walk.Groups).Effect);
        Assert.Equal("s1", string.Join(' ', walk.Groups[0].After));
    }

    [Fact]
    public void NothingRunsYet_EverythingIsProbedAndStartedOnThePreferredNode()
    {
        var empty = RunningCluster.Empty("s1", "s2");
        var walk = SimulatedWalk.Run(two.Configuration, empty, empty);

        Assert.True(walk.Settles);
        Assert.Equal(ServiceEffect.Begins, walk.Groups[0].Effect);
        Assert.Equal("s1", string.Join(' ', walk.Groups[0].After));
        var actions = walk.Transitions.SelectMany(one => one.Decided.Graph.Actions).ToList();
        Assert.Equal(4, actions.Count(one => one.Kind == OperationKind.Probe));
        Assert.All(actions.Where(one => one.Kind == OperationKind.Start), one => Assert.Equal("s1", one.Node));
    }

    [Fact]
    public void PreferredNodeDies_TheOtherServes_AndThePlanIsOrdered()
    {
        var walk = two.Walk(two.Dies("s1"));

        Assert.True(walk.Settles);
        Assert.Equal(ServiceEffect.Interrupted, walk.Groups[0].Effect);
        Assert.Equal("s2", string.Join(' ', walk.Groups[0].After));
        Assert.Equal(
            $"0: start {Vip} on s2\n1: start haproxy on s2 after 0\n2: monitor {Vip} on s2 after 0\n"
                + "3: monitor haproxy on s2 after 1\n",
            walk.Transitions[0].Decided.Graph.ToString());
    }

    [Fact]
    public void NodeWithoutServiceDies_ServiceGoesOn()
    {
        var walk = two.Walk(two.Dies("s2"));

        Assert.Equal(ServiceEffect.Unaffected, walk.Groups[0].Effect);
        Assert.Equal("s1", string.Join(' ', walk.Groups[0].After));
    }

    [Fact]
    public void ThreeNodesTwoDie_TheLastHasNoQuorum_ServiceIsLost()
    {
        var walk = three.Walk(three.Dies("s2"), three.Dies("s3"));

        Assert.Equal(ServiceEffect.Lost, walk.Groups[0].Effect);
        Assert.Equal(
            PlacementMessages.PlacementNoQuorum(["s1"], 3, "stop").Text, walk.Transitions[0].Placements[0].Reason);
        Assert.DoesNotContain(
            NodeVerdicts.Of(three.Configuration.Groups[0], walk.Transitions[0]), static verdict => verdict.IsChosen);
    }

    [Fact]
    public void ThreeNodesPreferredDies_OneOfTheOthersServes()
    {
        var walk = three.Walk(three.Dies("s1"));

        Assert.Equal(ServiceEffect.Interrupted, walk.Groups[0].Effect);
        Assert.Contains(Assert.Single(walk.Groups[0].After), new[] { "s2", "s3" });
    }

    [Fact]
    public void MonitorFailsOnce_ItIsRestartedInPlace_AndThreeTimes_ItMoves()
    {
        var once = two.Walk(two.Fails("haproxy"));
        Assert.Equal("s1", string.Join(' ', once.Groups[0].After));
        Assert.Equal(ServiceEffect.Interrupted, once.Groups[0].Effect);
        Assert.Contains("stop haproxy on s1", once.Transitions[0].Decided.Graph.ToString(), StringComparison.Ordinal);

        var thrice = two.Walk(two.Fails("haproxy"), two.Fails("haproxy"), two.Fails("haproxy"));
        Assert.Equal("s2", string.Join(' ', thrice.Groups[0].After));
        Assert.Equal(ServiceEffect.Interrupted, thrice.Groups[0].Effect);
        Assert.True(thrice.Settles);
    }

    [Fact]
    public void HaproxyBesideTheAddressFails_ClientsNotice_AlthoughTheAddressStays()
    {
        var document = Documents.Good(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "examples", "warm.json")));
        var warm = DocumentCompiler.Compile(document, ["s1", "s2"]);
        var empty = RunningCluster.Empty("s1", "s2");
        var running = empty with
        {
            Nodes = [.. empty.Nodes.Select(static node => node with
            {
                Resources =
                [
                    new ResourceReport { Id = "haproxy", State = ResourceState.Unknown },
                    new ResourceReport { Id = "address", State = ResourceState.Unknown },
                ],
            })],
        };
        foreach (var (kind, resource, node) in new[]
        {
            (OperationKind.Probe, "address", "s2"), (OperationKind.Start, "haproxy", "s1"),
            (OperationKind.Start, "haproxy", "s2"), (OperationKind.Start, "address", "s1"),
        })
        {
            running = SimulatedOutcome.Apply(warm, running, new TransitionAction
            {
                Number = 0, Node = node, Group = "", Resource = resource, Kind = kind, After = [],
            });
        }

        running = SimulatedWalk.Run(warm, running, running).End;
        Assert.Equal("s1", string.Join(' ', running.Nodes.Where(node =>
            running.Find(node.Name, "address")?.State == ResourceState.Started).Select(node => node.Name)));

        var beside = Assumption.ResourceFails(warm, running, "haproxy", "s1");
        Assert.True(beside.State is not null, beside.Text);
        Assert.All(SimulatedWalk.Run(warm, running, beside.State!).Groups,
            group => Assert.Equal(ServiceEffect.Interrupted, group.Effect));
        var elsewhere = Assumption.ResourceFails(warm, running, "haproxy", "s2");
        Assert.Equal(ServiceEffect.Unaffected, SimulatedWalk.Run(warm, running, elsewhere.State!).Groups
            .Single(group => group.Group == "address").Effect);
        var dead = Assumption.NodeFails(warm, running, "s2");
        Assert.All(SimulatedWalk.Run(warm, running, dead.State!).Groups,
            group => Assert.Equal(ServiceEffect.Unaffected, group.Effect));
    }

    [Fact]
    public void StandbyAndOnline_AwayAndBack()
    {
        var away = two.Walk(state => Assumption.NodeInStandby(state, "s1"));
        Assert.Equal("s2", string.Join(' ', away.Groups[0].After));

        var back = Assumption.NodeOnline(two.Configuration, away.End, "s1");
        var walk = SimulatedWalk.Run(two.Configuration, away.End, back.State!);
        Assert.Equal("s1", string.Join(' ', walk.Groups[0].After));
        var plan = walk.Transitions[0].Decided.Plan;
        var former = NodeVerdicts.Of(two.Configuration.Groups[0], walk.Transitions[0])
            .Single(verdict => verdict.Node == "s2");
        Assert.Equal((false, true), (former.IsChosen, former.CanRun));
        Assert.Equal(NodeReasonKind.Running, Assert.Single(plan.Placements[0].Candidates[1].Favoring).Kind);
        Assert.Contains($"    s2: eligible: {former.Reasons[0]}", two.Text(walk, back.Text), StringComparison.Ordinal);
    }

    [Fact]
    public void BothNodesInStandby_ServiceIsLost()
    {
        var walk = two.Walk(state => Assumption.NodeInStandby(state, "s1"),
            state => Assumption.NodeInStandby(state, "s2"));

        Assert.Equal(ServiceEffect.Lost, walk.Groups[0].Effect);
        Assert.Empty(walk.Groups[0].After);
    }

    [Fact]
    public void UnknownNode_IsRejectedWithTheConfiguredNames()
    {
        AssertRejected(Assumption.NodeFails(two.Configuration, two.State, "s9"), "s9", "s1, s2");
        AssertRejected(Assumption.NodeInStandby(two.State, "s9"), "s9", "s1, s2");
        AssertRejected(Assumption.NodeOnline(two.Configuration, two.State, "s9"), "s9", "s1, s2");
        AssertRejected(Assumption.ResourceFails(two.Configuration, two.State, "haproxy", "s9"), "s9", "s1, s2");
    }

    [Fact]
    public void ImpossibleChange_IsRejectedWithTheReason()
    {
        AssertRejected(Assumption.NodeOnline(two.Configuration, two.State, "s1"), "s1", "not in standby");
        AssertRejected(Assumption.ResourceFails(two.Configuration, two.State, "haproxy", "s2"), "haproxy", "s2", "s1");
        AssertRejected(
            Assumption.ResourceFails(two.Configuration, two.State, "nginx", null), "nginx", $"{Vip}, haproxy");
        var alone = Assumption.NodeFails(two.Configuration, two.State, "s2").State!;
        AssertRejected(Assumption.NodeFails(two.Configuration, alone, "s1"), "s1", "only member");
        AssertRejected(Assumption.NodeFails(two.Configuration, alone, "s2"), "s2", "unreachable");
    }

    [Fact]
    public void OtherConfiguration_WithoutTheGroup_StopsIt()
    {
        var nothing = HaresourcesImport.Configure([], ["s1", "s2"], Core.Configuration.AutoFailback.On);

        var walk = SimulatedWalk.Run(nothing, two.State, two.State);

        Assert.True(walk.Settles);
        Assert.Contains("stop haproxy on s1", walk.Transitions[0].Decided.Graph.ToString(), StringComparison.Ordinal);
        Assert.Equal(ResourceState.Stopped, walk.End.Find("s1", "haproxy")!.State);
    }

    [Fact]
    public void StateSurvivesItsJson_AndTheSamePlanFollows()
    {
        var situation = new ClusterSituation
        {
            Node = "s1", Coordinator = "s1", KeepaliveMs = 100, DeadtimeMs = 1000, State = two.State,
            Configuration = JsonElement.Parse("{}"),
        };
        var text = JsonSerializer.Serialize(situation, HaJson.Default.ClusterSituation);
        var read = JsonSerializer.Deserialize(text, HaJson.Default.ClusterSituation)!.State;

        var failed = Assumption.NodeFails(two.Configuration, read, "s1").State!;
        Assert.Equal(two.Walk(two.Dies("s1")).Transitions[0].Decided.Graph.ToString(),
            SimulatedWalk.Run(two.Configuration, read, failed).Transitions[0].Decided.Graph.ToString());
    }

    [Fact]
    public void PreferredNodeDies_TheTextSaysWhatBecomesOfTheServiceFirst_ThenWhy_ThenHow()
    {
        var text = two.Text(two.Walk(two.Dies("s1")), "s1 fails");

        Assert.Equal("""
            What if s1 fails?
            From the test

            Group 192.168.1.100/24/eth0:0: s1 -> s2; SERVICE INTERRUPTED until the plan completes
              reason: s2 is the only eligible node: s1 is the preferred node but is unreachable
                s1: not eligible: is unreachable
                s2: chosen

            Plan
              0: start 192.168.1.100/24/eth0:0 on s2
              1: start haproxy on s2 after 0
              2: monitor 192.168.1.100/24/eth0:0 on s2 after 0
              3: monitor haproxy on s2 after 1

            Final state if all actions succeed
              192.168.1.100/24/eth0:0: on s2
              haproxy: on s2

            """, text);
    }

    [Fact]
    public void MonitorFailsThrice_TheTextSaysWhatSpokeAgainstTheNode()
    {
        var text = two.Text(
            two.Walk(two.Fails("haproxy"), two.Fails("haproxy"), two.Fails("haproxy")), "haproxy fails three times");

        Assert.Equal("""
            What if haproxy fails three times?
            From the test

            Group 192.168.1.100/24/eth0:0: s1 -> s2; SERVICE INTERRUPTED until the plan completes
              reason: s2 is the only eligible node: s1 is the preferred node and is running it but has 3 failures of haproxy (migration-threshold=3)
                s1: not eligible: has 3 failures of haproxy (migration-threshold=3)
                s2: chosen

            Plan
              0: stop haproxy on s1
              1: stop 192.168.1.100/24/eth0:0 on s1 after 0
              2: start 192.168.1.100/24/eth0:0 on s2 after 1
              3: start haproxy on s2 after 0, 2
              4: monitor 192.168.1.100/24/eth0:0 on s2 after 1, 2
              5: monitor haproxy on s2 after 0, 3

            Final state if all actions succeed
              192.168.1.100/24/eth0:0: on s2
              haproxy: on s2

            """, text);
    }

    private static void AssertRejected(Assumption assumption, params string[] terms)
    {
        Assert.Null(assumption.State);
        Assert.All(terms, term => Assert.Contains(term, assumption.Text, StringComparison.Ordinal));
    }
}
