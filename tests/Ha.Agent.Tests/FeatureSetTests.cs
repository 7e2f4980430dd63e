using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests;

public sealed class FeatureSetTests : IDisposable
{
    private readonly Publication publication = new();
    private readonly List<string> calls = [];

    [Fact]
    public void Features_StartAndLeaveInTheirOrder_AndHaltAndEndInReverse()
    {
        var features = new FeatureSet(publication);
        features.Add(new Recorder("a", calls));
        features.Add(new Recorder("b", calls));

        features.Start();
        publication.Publish(ExampleCluster.Snapshot() with { Warnings = [] });
        features.Halt(isClean: true);
        features.Leave();
        features.Dispose();

        Assert.Equal(
            ["a starts", "b starts", "a sees a b", "b sees a b", "b halts", "a halts", "a leaves", "b leaves", "b ends",
                "a ends"], calls);
    }

    [Fact]
    public void PeerMessage_GoesToTheOwnerOfItsTopic()
    {
        using var features = new FeatureSet(publication);
        features.Routes.OnMessage(PeerTopics.Drill, message => calls.Add($"owner {message.Text}"));

        Assert.True(features.Routes.TryDeliver(new SideMessageReceived("s2", PeerTopics.Drill.Name, "1")));
        Assert.False(features.Routes.TryDeliver(new SideMessageReceived("s2", "of a later release", "2")));

        Assert.Equal(["owner 1"], calls);
    }

    [Fact]
    public void SecondOwnerOfAMethod_IsAnError()
    {
        var routes = new FeatureRoutes();
        routes.OnRequest(ControlMethod.Jitter, static call => call.Reply);

        Assert.Throws<ArgumentException>(() => routes.OnRequest(ControlMethod.Jitter, static call => call.Reply));
    }

    public void Dispose() => publication.Dispose();

    private sealed class Recorder(string name, List<string> calls) : Feature
    {
        public override void Start() => calls.Add($"{name} starts");

        public override ClusterSnapshot Complete(ClusterSnapshot snapshot) =>
            snapshot with { Warnings = snapshot.Warnings.Add(name) };

        public override void Observe(ClusterSnapshot snapshot) =>
            calls.Add($"{name} sees {string.Join(' ', snapshot.Warnings)}");

        public override void Halt(bool isClean) => calls.Add($"{name} halts");

        public override void Leave() => calls.Add($"{name} leaves");

        public override void Dispose() => calls.Add($"{name} ends");
    }
}
