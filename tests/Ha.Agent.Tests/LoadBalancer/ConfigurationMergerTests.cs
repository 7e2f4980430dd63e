using Ha.Agent.LoadBalancer;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The node s1 has changed services while s2, whose configuration is in use, has changed others.</summary>
public sealed class ConfigurationMergerTests : IDisposable
{
    private readonly ServiceCluster cluster = new();
    private readonly ConfigurationMerger merger;
    private readonly ConfigurationRecord basis;

    public ConfigurationMergerTests()
    {
        merger = new(cluster.Editor, cluster.Planner);
        cluster.Put(Site("web"));
        basis = cluster.Editor.History.Current!;
    }

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void DifferentServices_AreMerged_AndTheHistoryNamesBothSides()
    {
        cluster.Put(Site("x", 81));

        Assert.Null(merger.Poll(Diverge(Site("web"), Site("y", 82))));

        Wait.Until(() => cluster.Document.Services.Length == 3, "the merged version");
        Assert.All(["s1", "services/x", "s2", "services/y"],
            word => Assert.Contains(word, cluster.Editor.History.Current!.Reason));
    }

    [Fact]
    public void SameService_IsAConflict_DuringWhichListsShowWhatIsInUse_AndChangesAreRejected()
    {
        cluster.Put(Site("web", 80, 9002), Site("x", 81));
        var sides = Diverge(Site("web", 80, 9003), Site("y", 82));

        Assert.Contains("services/web", merger.Poll(sides)!.Sentence);

        Assert.Equal(["web", "y"],
            cluster.Send(new() { Action = ServiceAction.List }).Services!.Value.Select(status => status.Service.Id));
        Assert.Equal(ChangeRejectionKind.Conflict, cluster.TryPut(Site("z", 83))?.Kind);
        Assert.Equal(["web 9002", "x 9001", "y 9001"], sides.Resolve(keepsOwn: true).Services
            .Select(static service => $"{service.Id} {service.Servers[0].Address[^4..]}"));
    }

    [Fact]
    public void ServicesThatAreInvalidTogether_AreAConflict_WhichOneWholeSideResolves()
    {
        cluster.Put(Site("x", 81));
        var sides = Diverge(Site("web"), Site("y", 81));

        Assert.Equal(ServiceFinding.ConfigurationConflict, merger.Poll(sides)?.Kind);

        Assert.Equal(["web", "y"], sides.Resolve(keepsOwn: false).Services.Select(static service => service.Id));
    }

    [Fact]
    public async Task Change_IsConfirmedOnlyOnceItIsOnDisk()
    {
        Directory.Move(cluster.StateDirectory, cluster.Folder.File("away"));
        await File.WriteAllTextAsync(cluster.StateDirectory, "");
        var change = Task.Run(() => cluster.TryPut(Site("x", 81)));
        Wait.Until(() => cluster.Document.Services.Length == 2, "the change");
        Assert.False(change.IsCompleted);

        File.Delete(cluster.StateDirectory);
        Directory.Move(cluster.Folder.File("away"), cluster.StateDirectory);

        Assert.Null(await change);
    }

    private ConfigurationSides Diverge(params ServiceDefinition[] services) =>
        cluster.Diverge(basis, basis.Document with { Version = new(9, 0), Services = [.. services] });
}
