using Ha.Core.Driver;

namespace Ha.Agent.Node.Loop;

/// <summary>Executes all effects except datagrams. No member may block.</summary>
internal interface IEffectSink
{
    /// <summary>
    /// Starts operations; each result goes to <see cref="Daemon.ClusterLoop.Completed"/>. The caller reuses the list.
    /// </summary>
    void Run(IReadOnlyList<RunOperation> operations);

    void Execute(ClusterEffect effect);
}
