using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Control;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Merges;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The node s1 has changed services while s2, whose configuration is in use, has changed others.</summary>
public sealed class ConfigurationMergerTests : IDisposable
{
    private static readonly OperatorCommand Command = new() { Id = "1", Kind = CommandKind.Configure, Actor = "anna" };

    private readonly ServiceCluster cluster = new();
    private readonly ConfigurationMerger merger;
    private readonly ConfigurationRecord basis;

    public ConfigurationMergerTests()
    {
        merger = new(cluster.Editor, Facts, static () => true);
        cluster.Put(Site("web"));
        basis = cluster.Editor.History.Current!;
    }

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void DifferentServices_AreMerged_AndTheHistoryNamesBothSides()
    {
        cluster.Put(Site("x", 81));

        Merge(Site("web"), Site("y", 82));

        Assert.Equal(["web 9001", "x 9001", "y 9001"], Services(cluster.Document));
        Assert.Empty(ConfigurationMerger.Findings("s1", cluster.Document));
        Assert.All(["s1", "services/x", "s2", "services/y"],
            word => Assert.Contains(word, cluster.Editor.History.Current!.Reason));
    }

    [Fact]
    public void BeforeTheMerge_ListsShowWhatIsInUse_AndChangesAreRejected()
    {
        cluster.Put(Site("x", 81));

        Diverge(Site("web"), Site("y", 82));

        Assert.Equal(["web", "y"],
            cluster.Send(new() { Action = ServiceAction.List }).Services!.Value.Select(status => status.Service.Id));
        Assert.Equal(ChangeRejectionKind.Conflict, cluster.TryPut(Site("z", 83))?.Kind);
    }

    [Fact]
    public void SameService_IsTheOnlyConflict_WhichOtherChangesNeitherWaitForNorEnd()
    {
        cluster.Put(Site("web", 80, 9002), Site("x", 81));

        Merge(Site("web", 80, 9003), Site("y", 82));
        cluster.Put(Site("z", 83));

        Assert.Equal(["web 9003", "x 9001", "y 9001", "z 9001"], Services(cluster.Document));
        Assert.Contains("services/web", Assert.Single(ConfigurationMerger.Findings("s1", cluster.Document)).Sentence);
        Assert.Equal(ChangeRejectionKind.Conflict, cluster.TryPut(Site("web", 80, 9004))?.Kind);
        Assert.Equal(["web 9002", "x 9001", "y 9001", "z 9001"], Services(Resolve("s1")));
        Assert.Equal(["web 9003", "x 9001", "y 9001", "z 9001"], Services(Resolve("s2")));
        Assert.Empty(Resolve("s2").Conflicts);
        Assert.Equal(RejectionCode.UnknownVersion, Read(Command with { Resolves = new("s3") }).Rejection?.Code);
    }

    [Fact]
    public void WholeConfiguration_KeepsAnOpenConflict_AndMustNotChangeItsObject()
    {
        cluster.Put(Site("web", 80, 9002));
        Merge(Site("web", 80, 9003));
        ReadCommand Set(params ServiceDefinition[] services) => Read(Command with
        {
            Document = ConfigurationText.Write(basis.Document with { Services = [.. services] }),
        });

        Assert.Single(Set(Site("web", 80, 9003), Site("x", 81)).Proposed!.Reading.Document!.Conflicts);
        Assert.Equal(RejectionCode.InvalidConfiguration, Set(Site("web", 80, 9002)).Rejection?.Code);
        Assert.Equal(RejectionCode.InvalidConfiguration, Set().Rejection?.Code);
    }

    [Fact]
    public void ServicesThatAreInvalidTogether_AreTheOnlyConflicts_AndEitherChoiceIsValid()
    {
        cluster.Put(Site("x", 81), Site("z", 83));

        Merge(Site("web"), Site("y", 81));

        Assert.Equal(["web 9001", "y 9001", "z 9001"], Services(cluster.Document));
        Assert.Equal(["web 9001", "x 9001", "z 9001"], Services(Resolve("s1")));
    }

    [Fact]
    public void ChangeThatMakesASiteWorseWithTheOtherSides_IsTheOnlyConflict()
    {
        cluster.Put(Site("web", 80, 9002), Site("x", 81), Site("z", 83));
        Diverge(Site("web"), Site("y", 82));

        new ConfigurationMerger(cluster.Editor, Facts, static () => true)
        {
            Rehearse = static (_, merged) => Services(merged).Contains("web 9002") ? "evidence" : null,
        }.Poll();

        Assert.Equal(["web 9001", "x 9001", "y 9001", "z 9001"], Services(cluster.Document));
        Assert.Contains("services/web", Assert.Single(ConfigurationMerger.Findings("s1", cluster.Document)).Sentence);
        Assert.Contains("evidence", cluster.Editor.History.Current!.Reason);
        Assert.Equal(["web 9002", "x 9001", "y 9001", "z 9001"], Services(Resolve("s1")));
    }

    [Fact]
    public void UnusedVersions_AreListedWithMasks_AndAreInNoDocumentOrDifference()
    {
        const string secret = "http-request set-header Authorization hunter2";
        cluster.Put(Site("web") with { BackendLines = [secret] });
        var history = cluster.Editor.History;
        Merge(Site("web", 80, 9003));
        ControlReply Ask(ControlMethod method) => ConfigurationReplies.Of(
            new(method) { Version = method == ControlMethod.ConfigurationDifferences ? $"{basis.Version}" : null },
            new(cluster.Editor.History, history));

        var conflict = Assert.Single(Ask(ControlMethod.ConfigurationConflicts).Conflicts!.Value);
        var shown = Ask(ControlMethod.Configuration).Configuration!;

        Assert.Equal(("services/web", "s2", "s1"), (conflict.Name, conflict.InUse, conflict.Node));
        Assert.All(conflict.Differences.AddRange(Ask(ControlMethod.ConfigurationDifferences).Differences!.Value),
            static difference => Assert.DoesNotContain("hunter2", $"{difference}"));
        Assert.Empty(ConfigurationText.Read(shown.Document!.Value.Span).Conflicts);
        Assert.True(shown.IsUnsaved);
    }

    [Theory]
    [InlineData(null, 1, false)]
    [InlineData(null, 31, true)]
    [InlineData(false, 1, true)]
    public void Command_ReplacesBothSides_OnlyIfNoMergeIsPossible(bool? canMerge, int seconds, bool replaces)
    {
        var time = new VirtualTime();
        using var diverged = new ServiceCluster(time);
        var waiting = new ConfigurationMerger(diverged.Editor, Facts, () => canMerge);
        diverged.Diverge(basis, basis.Document);

        waiting.Poll();
        time.Run(TimeSpan.FromSeconds(seconds));
        waiting.Poll();

        Assert.Equal(replaces, waiting.Restrict(Command).DerivesFrom is null);
    }

    [Fact]
    public async Task Change_IsConfirmedOnlyOnceItIsOnDisk()
    {
        Wait.Until(() => cluster.IsStored == true, "the first version");
        Directory.Delete(cluster.StateDirectory, recursive: true);
        await File.WriteAllTextAsync(cluster.StateDirectory, "");
        var change = Task.Run(() => cluster.TryPut(Site("x", 81)));
        Wait.Until(() => cluster.IsStored == false, "the failed write");
        Assert.False(change.IsCompleted);

        File.Delete(cluster.StateDirectory);

        Assert.Null(await change);
        Assert.Equal((true, 2), (cluster.IsStored, cluster.Document.Services.Length));
    }

    private static IEnumerable<string> Services(ConfigurationDocument document) =>
        document.Services.Select(static service => $"{service.Id} {service.Servers[0].Address[^4..]}").Order();

    private ReadCommand Read(OperatorCommand command) => ReadCommand.Of(command, Facts, cluster.Document);

    private ConfigurationDocument Resolve(string node) =>
        Read(Command with { Resolves = new(node) }).Proposed!.Reading.Document!;

    private void Diverge(params ServiceDefinition[] services) =>
        cluster.Diverge(basis, basis.Document with { Version = new(9, 0), Services = [.. services] });

    private void Merge(params ServiceDefinition[] services)
    {
        Diverge(services);
        merger.Poll();
    }
}
