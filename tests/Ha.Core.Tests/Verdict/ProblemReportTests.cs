using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;
using static Ha.Core.Tests.Verdict.ExampleSnapshot;

namespace Ha.Core.Tests.Verdict;

/// <summary>The level, order and remedies of problems.</summary>
public sealed class ProblemReportTests
{
    private static readonly GroupSnapshot Group = Cluster().Groups[0];

    [Theory]
    [InlineData(GroupState.Stopped, 0, VerdictLevel.Down)]
    [InlineData(GroupState.Stopped, 4, VerdictLevel.Unknown)]
    [InlineData(GroupState.Active, 0, VerdictLevel.Unknown)]
    public void GroupOfUnknownState_HidesNoOutage_ButStaleStateDoes(GroupState other, int age, VerdictLevel level)
    {
        var cluster = Cluster() with
        {
            Groups = [Group with { Id = "mail", State = GroupState.Unknown }, Group with { State = other }],
        };

        Assert.Equal(level, VerdictRules.Of(cluster, Now.AddSeconds(age)).Level);
    }

    [Fact]
    public void GroupOnTwoNodes_HasARemedy() => Assert.Equal(RemedyStopExtraInstances(Web).Text,
        Only(Cluster() with { Groups = [Group with { State = GroupState.Conflict, ActiveOn = ["s1", "s2"] }] }).Remedy);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void LongMove_HasARemedy(bool isProbed)
    {
        var problem = VerdictRules.Of(Cluster() with
        {
            Groups = [Group with { State = GroupState.Moving, ActiveOn = [] }],
            Outages = [new(Web, Now.AddSeconds(-4), To: null)],
            ServiceProbes = isProbed ? [new("s2", Web, "s1", Vip, 80, "refused")] : [],
        }, Now).Problems[0];

        Assert.Equal(VerdictLevel.Down, problem.Level);
        Assert.NotNull(problem.Remedy);
    }

    [Fact]
    public void EmptyBackendOnTheStandby_HasARemedy() => Assert.Equal(RemedyCheckServers("s2").Text,
        Only(Cluster() with { EmptyBackends = [new("s2", "haproxy", "app")] }).Remedy);

    [Fact]
    public void ClusterFilesDiffer_IsAWarningWithItsOwnTopic()
    {
        var problem = Only(Cluster() with { HasDifferingFiles = true });

        Assert.Equal((VerdictLevel.Warning, HealthFilesDiffer().Code, "configuration"),
            (problem.Level, problem.Code, problem.Topic));
    }

    [Fact]
    public void HaproxyFilesDiffer_IsAWarningAboutTheStandby()
    {
        var haproxy = Group.Resources[1];
        haproxy = haproxy with
        {
            ConfigurationDrift = "differs",
            Nodes = [.. haproxy.Nodes.Select(on => on with { Configuration = new("haproxy", on.Node, "") })],
        };

        var problem = Only(Cluster() with { Groups = [Group with { Resources = [Group.Resources[0], haproxy] }] });

        Assert.Equal((VerdictLevel.Warning, "s2", RemedySynchronizeFiles("s2", "s1").Text),
            (problem.Level, problem.Node, problem.Remedy));
    }

    private static VerdictProblem Only(ClusterSnapshot cluster) =>
        Assert.Single(VerdictRules.Of(cluster, Now).Problems);
}
