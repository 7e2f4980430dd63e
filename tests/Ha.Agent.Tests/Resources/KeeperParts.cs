using Ha.Agent.Addresses.Vips;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Resources;

/// <summary>The surroundings of a keeper on a node that has no peers, no VRRP and no clients to drain.</summary>
internal static class KeeperParts
{
    private static readonly ActiveConfiguration Empty = DocumentCompiler.Compile(new() { Version = new(1, 0) }, ["s1"]);

    public static KeeperCallbacks Callbacks(Func<bool> mayClaim, Action<ClusterInput> post) => new(mayClaim, post)
    {
        IsRoutedHere = static _ => false,
        Peers = new(static () => null), IsShared = static _ => false, ReturnDelay = static _ => TimeSpan.Zero,
        IsServedOn = static _ => false, FindObstacle = static _ => null, AbandonClients = static (_, _) => { },
        Comes = static (_, _) => { }, Paths = new(Path.Combine(Path.GetTempPath(), "ha-client-paths")),
        Changed = static () => { }, Configuration = static () => Empty,
    };

    public static VirtualIps Addresses(VirtualIpResource resource, VirtualIpKeeper keeper) =>
        new(resource, keeper)
        {
            IsShared = static _ => false, HandOver = static (_, stop) => stop(),
            AwaitRoute = static (_, done) => done(Ha.Agent.Linux.Programs.OperationResult.Succeeded()),
        };

    public static NodeSnapshot Peer(string name, params string[] hardware) =>
        ExampleCluster.Snapshot().Nodes[1] with { Name = name, Hardware = [.. hardware] };
}
