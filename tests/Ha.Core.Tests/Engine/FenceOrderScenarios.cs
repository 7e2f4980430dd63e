using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Operators have nodes fenced, and see whether the devices would do it.</summary>
public sealed class FenceOrderScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);

    [Fact]
    public void HealthyCoordinatorIsFenced_ByTheNodeThatWasAsked_AndTheOtherTakesOver()
    {
        var cluster = Running();
        Assert.Equal("s1", cluster["s2"].Snapshot.View!.Coordinator);

        cluster["s2"].Ask(Fence("s1", FenceAction.Off));
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), Long);

        Assert.Equal(FenceAction.Off, Assert.Single(cluster["s2"].Fencings).Action);
        var operation = cluster["s2"].Snapshot.Operations.Single(one => one.Kind == CommandKind.Fence);
        Assert.Equal(CommandState.Succeeded, operation.State);
        Assert.Contains(cluster["s2"].Snapshot.Fencing!.History, one => one is { Target: "s1", Confirms: true });
    }

    [Fact]
    public void DeviceRefuses_TheOperationFails_AndNoNodeFencesOn()
    {
        var cluster = Running();
        cluster.FenceFate = (_, _) => FenceOutcome.Failed;

        cluster["s2"].Ask(Fence("s1", FenceAction.Reboot));
        cluster.RunUntil(() => cluster["s2"].Snapshot.Operations.Any(one => one.State == CommandState.Failed), Long);
        cluster.Run(Long);

        Assert.Single(cluster["s2"].Fencings);
        Assert.True(cluster["s1"].Runs(Proxy));
    }

    [Theory]
    [InlineData("s2", "itself")]
    [InlineData("s1", "plug")]
    public void NodeCannotBeFenced_TheRejectionStatesTheCause(string target, string term)
    {
        var cluster = Running(configuration => Fenced(configuration) with
        {
            Safety = Fenced(configuration).Safety with
            {
                Devices = [Fenced(configuration).Safety.Devices[0] with { Plugs = Plugs("s2") }],
            },
        });

        cluster["s2"].Ask(Fence(target, FenceAction.Reboot));

        var rejection = cluster["s2"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.CannotBeFenced, rejection.Code);
        Assert.Contains(target, rejection.Detail, StringComparison.Ordinal);
        Assert.Contains(term, rejection.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void DeviceDoesNotRespondToOneNode_BothNodesWarnUntilItResponds()
    {
        var cluster = Running();
        cluster["s1"].Finds(State(responses: false, "Unable to connect/login to fencing device"));
        cluster.RunUntil(() => cluster["s2"].Snapshot.Warnings.Any(IsAboutTheDevice), Long);
        Assert.Contains(cluster["s1"].Snapshot.Warnings, IsAboutTheDevice);
        Assert.Contains(cluster["s1"].Events, static one =>
            one is { Kind: EventKind.FencingFailed, Severity: EventSeverity.Warning });

        cluster["s1"].Finds(State(responses: true, "on"));
        cluster.RunUntil(() => !cluster["s2"].Snapshot.Warnings.Any(IsAboutTheDevice), Long);

        static bool IsAboutTheDevice(string warning) => warning.StartsWith(
            FenceMessages.FenceDeviceCheckFailed("bmc", "s1", "s2", null).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void NodeBootsAlone_ItServesWhenTheOtherIsConfirmedToBeOff()
    {
        var cluster = Running();
        cluster["s1"].PowerOff();
        cluster["s2"].PowerOff();
        cluster["s2"].Start();
        cluster.Run(TimeSpan.FromSeconds(20));
        Assert.Empty(cluster.HoldersOf(Proxy));
        Assert.Empty(cluster["s2"].Fencings);

        cluster["s2"].Ask(Fence("s1", FenceAction.Off));
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), Long);
    }

    private static FenceDeviceState State(bool responses, string detail) =>
        new("s1", "bmc", "s2", responses, detail, DateTimeOffset.UnixEpoch);

    private static OperatorCommand Fence(string node, FenceAction action) => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.Fence, Node = node, Fence = action, Actor = "anna",
        Reason = "it does not answer",
    };

    private static ScenarioCluster Running(Func<ActiveConfiguration, ActiveConfiguration>? configure = null)
    {
        var cluster = new ScenarioCluster { Reconfigure = configure ?? Fenced };
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }

    private static ActiveConfiguration Fenced(ActiveConfiguration configuration) => configuration with
    {
        Model = configuration.Model with { Options = configuration.Model.Options with { FencingEnabled = true } },
        Safety = new SafetySettings
        {
            WaitForAll = true,
            Devices = [new FenceDevice { Id = "bmc", Agent = "fence_dummy", Plugs = Plugs("s1", "s2") }],
        },
    };

    private static ImmutableSortedDictionary<string, string> Plugs(params string[] nodes) =>
        nodes.ToImmutableSortedDictionary(node => node, node => node);
}
