using Ha.Core.Engine;
using Ha.Tests;

namespace Ha.Core.Tests;

public sealed class EngineArchitectureTests() : ArchitectureRules(typeof(ClusterEngine).Assembly, "Ha.Core.Engine")
{
    protected override IReadOnlyList<string> Layers =>
        ["State", "Transport", "Executor", "Membership", "Fencing", "Controller", "Configuration"];

    [Theory]
    [InlineData("Transport", "ClusterTransport",
        "Arrival EventLog KnownCopies LinkMonitor MessageSender NodeIdentity OwnAddress ReceptionMonitor "
        + "Retransmission UnknownSenders")]
    [InlineData("Executor", "ResourceExecutor",
        "LocalOperation LocalResource LocalResourceSet PendingOrder ServiceFiles")]
    [InlineData("Membership", "ClusterMembership", "LocalStalls OwnNetwork ServedAddresses Sightings SilentOwner ViewChange")]
    [InlineData("Fencing", "ClusterFencing", "Fencer ManualFencing QuorumTracker Reachability SplitEvidence")]
    [InlineData("Controller", "ClusterController",
        "AwaitedDocument ChangeWatch CommandTracker ForwardedCommand HeartbeatSharing KnownCluster MajorityLease "
        + "PlacementCommands ServerCommands")]
    [InlineData("Configuration", "ConfigurationStore", "ConfigurationChanges Submissions")]
    public void Component_IsUsedOnlyThroughItsEntryTypeAndItsExports(string component, string entry, string exports)
    {
        var used = References.Where(use => FolderOf(use.To) == component && FolderOf(use.From) != component)
            .Select(static use => use.To.Name).Except([entry]).Order(StringComparer.Ordinal);

        Assert.Equal(exports.Split(' '), used);
    }

    [Theory]
    [InlineData("NodeTable", "Membership")]
    [InlineData("RunningConfiguration", "Configuration")]
    [InlineData("PlanRequests", "Controller")]
    [InlineData("ReportRequests", "")]
    [InlineData("LocalResource", "Executor")]
    public void SharedState_IsWrittenOnlyByItsOwner(string state, string owner)
    {
        var writers = TypeReferences.WritesIn(typeof(ClusterEngine).Assembly)
            .Where(write => write.Setter.DeclaringType!.Name == state).Select(write => FolderOf(write.From));

        Assert.Equal([owner], writers.Except(["State"]));
    }

    [Fact]
    public void EachPropertyOfAPeer_IsWrittenByOneComponent()
    {
        var properties = TypeReferences.WritesIn(typeof(ClusterEngine).Assembly)
            .Where(write => write.Setter.DeclaringType!.Name == "Peer" && FolderOf(write.From) != "State")
            .GroupBy(write => write.Setter.Name, write => FolderOf(write.From)).ToList();

        Assert.NotEmpty(properties);
        Assert.All(properties, writers => Assert.Single(writers.Distinct()));
    }
}
