using Ha.Agent.Node.Loop;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Features;

/// <summary>Takes all features through their lifecycle, and passes the engine's effects to them.</summary>
internal sealed class FeatureSet : IEffectSink, IDisposable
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

    public void Run(IReadOnlyList<RunOperation> operations) => Routes.Run(operations);

    public void Execute(ClusterEffect effect)
    {
        if (effect is AppendEvent append)
        {
            foreach (var feature in all) feature.Observe(append.Event);
            publication.Announce();
        }
        else if (effect is not SideMessageReceived message || !Routes.TryDeliver(message)) Routes.Execute(effect);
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
