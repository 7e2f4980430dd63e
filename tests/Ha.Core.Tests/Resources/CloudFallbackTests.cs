using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Resources;

/// <summary>A start on s2, which cannot read the holder.</summary>
public sealed class CloudFallbackTests
{
    private static readonly ResourceDefinition Cloud = new() { Id = "cloud", Class = "builtin", Type = "cloud-ip" };

    private readonly CloudAssignment state = new("s2", Long, CloudRole.Claiming);

    [Theory]
    [InlineData("s1", "s1")]
    [InlineData("s2", null)]
    [InlineData(null, null)]
    public void Start_FailsIfAPeerHadTheAddress(string? former, string? fallback) =>
        Assert.Equal(fallback, CloudOwnership.FindFallback(Warm()["s2"].Snapshot, Cloud, state, former));

    [Theory]
    [InlineData(false, "s1")]
    [InlineData(true, null)]
    public void Start_FailsAStandbyUnlessItIsForced(bool force, string? fallback)
    {
        var cluster = Warm();
        cluster["s1"].Clients = 1;
        cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s1", Force = force });
        cluster.Run(Second);

        Assert.Equal(fallback, CloudOwnership.FindFallback(cluster["s2"].Snapshot, Cloud, state, "s1"));
    }

    [Theory]
    [InlineData("s2", "s2", false, false, null)]
    [InlineData("s2", "s2", true, true, null)]
    [InlineData("s2", "s1", false, true, "s1")]
    [InlineData("s2", "s1", true, true, null)]
    [InlineData("s1", "s1", true, true, null)]
    [InlineData(null, "s1", true, true, null)]
    [InlineData(null, null, false, true, null)]
    public void StartDuringAnApiOutage_TrustsTheLastReadOnlyIfNoPeerCanHaveTakenTheAddress(
        string? lastRead, string? former, bool isPeerDead, bool isMisdirected, string? fallback)
    {
        var cluster = Warm();
        if (isPeerDead) cluster["s1"].PowerOff();
        cluster.Run(Long);
        var snapshot = cluster["s2"].Snapshot;
        state.Stop(state.Due);
        if (lastRead is not null) state.NoteHolder(lastRead, mayAssign: false, state.Due);

        if (CloudOwnership.MayHaveMoved(snapshot, former)) state.DoubtHolder();
        state.Start(state.Due);
        for (var call = 0; call < 3; call++) state.NoteFailure(state.Due);

        Assert.Equal(isMisdirected, state.IsMisdirected(state.Due));
        Assert.Equal(fallback, CloudOwnership.FindFallback(snapshot, Cloud, state, former));
        state.NoteHolder("s1", mayAssign: true, state.Due);
        state.NoteAssigned(state.Due);
        Assert.False(state.IsMisdirected(state.Due + Long));
    }

    [Fact]
    public void Start_SucceedsInAFailover()
    {
        var cluster = Warm();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Long);

        Assert.Null(CloudOwnership.FindFallback(cluster["s2"].Snapshot, Cloud, state, "s1"));
    }
}
