using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;
using Ha.Core.Tests.ClusterConfiguration;
using Ha.Core.Tests.Verdict;
using Ha.Tests;

namespace Ha.Core.Tests.Resources;

/// <summary>Two nodes and a provider at which the last write wins, in virtual time.</summary>
public sealed class CloudAssignmentTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1), Interval = TimeSpan.FromSeconds(30);

    public static TheoryData<int> Seeds => [.. Rounds.Seeds(20)];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Category", Rounds.Category)]
    public void PartitionedOwners_DoNotFight_AndTheSurvivorReclaimsTheAddress(int seed)
    {
        var world = new World(seed) { IsPartitioned = true, FailurePercent = 40 };
        foreach (var node in world.Nodes)
        {
            node.Start(world.Now);
            world.Run(TimeSpan.FromMilliseconds(world.Random.Next(0, 3000)));
        }

        world.Run(Hour / 6);
        var settled = world.Assignments;
        world.Run(Hour);
        Assert.Equal(settled, world.Assignments);

        var survivor = world.Random.Next(0, 2);
        (world.IsPartitioned, world.FailurePercent) = (false, 0);
        world.Nodes[1 - survivor].Stop(world.Now);
        world.Nodes[survivor].Recheck(world.Now);
        world.Run(TimeSpan.FromSeconds(5));
        Assert.Equal($"s{survivor + 1}", world.Holder);
    }

    [Theory]
    [InlineData(false, false, "s2", true)]
    [InlineData(true, false, "s2", false)]
    [InlineData(true, true, "s2", true)]
    [InlineData(true, false, "stranger", true)]
    [InlineData(true, false, "", true)]
    public void Owner_ReclaimsUnlessTheHolderMayServeToo(bool isCut, bool hasWitness, string holder, bool reclaims)
    {
        var world = new World(1) { IsPartitioned = isCut };
        world.Active = world.Active with { Safety = new() { HasArbiter = hasWitness } };
        world.Nodes[0].Start(world.Now);
        world.Run(Hour);

        world.Holder = holder;
        world.Run(2 * Interval);

        Assert.Equal((reclaims ? "s1" : holder, !reclaims), (world.Holder, world.Nodes[0].IsMisdirected(world.Now)));
    }

    [Theory]
    [InlineData(0, 150)]
    [InlineData(100, 270)]
    public void Calls_StayWithinAFewPercentOfTheRateLimit(int failurePercent, int maxPerHour)
    {
        var world = new World(1) { FailurePercent = failurePercent };
        world.Nodes[0].Start(world.Now);

        world.Run(Hour);

        Assert.InRange(world.Calls, 120, maxPerHour);
        Assert.All(world.Nodes, node => Assert.Equal(failurePercent > 0, node.IsFailing));
        Assert.True(world.Nodes[0].IsSettled);
    }

    [Fact]
    public void AddressThatAnotherClusterKeepsTaking_IsReclaimedOncePerInterval()
    {
        var world = new World(1) { IsAlwaysTaken = true };
        world.Nodes[0].Start(world.Now);

        world.Run(Hour);

        Assert.InRange(world.Assignments, 110, 130);
        Assert.True(world.Nodes[0].IsMisdirected(world.Now) || world.Nodes[0].Holder is null);
    }

    private sealed class World(int seed)
    {
        public SplitMix64 Random { get; } = new((ulong)seed);

        public ActiveConfiguration Active { get; set; } = Documents.Read("""
            { "resources": [ { "id": "cloud", "type": "builtin:cloud-ip",
              "parameters": { "driver": "script", "path": "/a", "address": "203.0.113.10" } } ] }
            """).Active!;

        public CloudAssignment[] Nodes { get; } =
            [new("s1", Interval, CloudRole.Standby), new("s2", Interval, CloudRole.Standby)];

        public MonotonicTime Now { get; private set; }

        public string Holder { get; set; } = "";

        public bool IsPartitioned { get; set; }

        public bool IsAlwaysTaken { get; init; }

        public int FailurePercent { get; set; }

        public int Calls { get; private set; }

        public int Assignments { get; private set; }

        public void Run(TimeSpan time)
        {
            for (var end = Now + time; Now < end; Now += TimeSpan.FromMilliseconds(Random.Next(50, 400)))
            {
                foreach (var (index, node) in Nodes.Index())
                {
                    if (node.Due <= Now) Call(node, $"s{index + 1}");
                }
            }
        }

        private void Call(CloudAssignment node, string name)
        {
            Calls++;
            var fails = Random.Chance(FailurePercent, 100);
            // Half of the failed assignments take effect, as after a timeout.
            if (node.Next == CloudCall.Assign && (!fails || Random.Chance(1, 2)))
                (Holder, Assignments) = (IsAlwaysTaken ? "stranger" : name, Assignments + 1);
            if (fails) node.NoteFailure(Now);
            else if (node.Next == CloudCall.Assign) node.NoteAssigned(Now);
            else node.NoteHolder(Holder, MayAssign(node, name), Now);
        }

        private bool MayAssign(CloudAssignment node, string name) => CloudOwnership.MayAssign(
            ExampleSnapshot.Cluster() with
            {
                Node = name,
                Nodes = [.. ((string[])["s1", "s2"]).Select(other => ExampleSnapshot.Node(
                    other, IsPartitioned && other != name ? NodeState.Dead : NodeState.Online))],
            }, Active, Active.Find("cloud")!, node.Role, Holder);
    }
}
