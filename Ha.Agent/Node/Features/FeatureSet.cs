using Ha.Agent.Node.Loop;
using Ha.Core.Configuration;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Features;

/// <summary>Takes all features through their lifecycle.</summary>
internal sealed class FeatureSet : IDisposable
{
    private readonly Publication publication;
    private volatile Feature[] all = [];

    public FeatureSet(Publication publication)
    {
        this.publication = publication;
        (publication.Complete, publication.Published) = (Complete, Observe);
    }

    public FeatureRoutes Routes { get; } = new();

    public T Add<T>(T feature)
        where T : Feature
    {
        feature.Register(Routes);
        all = [.. all, feature];
        return feature;
    }

    public void Start()
    {
        foreach (var feature in all) feature.Start();
    }

    public void Configure(ActiveConfiguration configuration)
    {
        foreach (var feature in all) feature.Configure(configuration);
    }

    public IEnumerable<ServiceFinding> FindProblems() => all.SelectMany(static feature => feature.FindProblems());

    public void Observe(ClusterEvent happened)
    {
        foreach (var feature in all) feature.Observe(happened);
        publication.Announce();
    }

    public void Halt(bool isClean)
    {
        foreach (var feature in Enumerable.Reverse(all)) feature.Halt(isClean);
    }

    public void Leave()
    {
        foreach (var feature in all) feature.Leave();
    }

    public void Dispose()
    {
        foreach (var feature in Enumerable.Reverse(all)) feature.Dispose();
    }

    private ClusterSnapshot Complete(ClusterSnapshot snapshot)
    {
        foreach (var feature in all) snapshot = feature.Complete(snapshot);
        return snapshot;
    }

    private void Observe(ClusterSnapshot snapshot)
    {
        foreach (var feature in all) feature.Observe(snapshot);
    }
}
