using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>What one node knows of who may touch what where.</summary>
internal sealed class HandsOffRecords
{
    private long[] maintained = [];
    private long[] untouched = [];
    private bool[] gone = [];
    private int nodes;

    public ActiveConfiguration? Active { get; private set; }

    public ClusterIntents? Intents { get; private set; }

    public bool[] Standby { get; private set; } = new bool[SimulatedWorld.MaxNodes];

    /// <summary>Whether anything at all is not as usual.</summary>
    public bool Any { get; set; }

    public void Begin(KeptState state, int resources, int all)
    {
        (Active, Intents, Any, nodes) = (state.Active, state.Intents, false, all);
        if (maintained.Length > 0) return;
        maintained = [.. Enumerable.Repeat(-1L, resources * all)];
        untouched = [.. maintained];
        gone = new bool[resources];
    }

    public void Set(int resource, int node, long now, bool isMaintained, bool isUnmanaged, bool gone)
    {
        ref var first = ref maintained[(resource * nodes) + node];
        first = !isMaintained ? -1 : first < 0 ? now : first;
        ref var second = ref untouched[(resource * nodes) + node];
        second = !isMaintained && !isUnmanaged ? -1 : second < 0 ? now : second;
        this.gone[resource] = gone;
        Any |= isMaintained || isUnmanaged || gone;
    }

    /// <summary>Since when, world time; -1: it may be touched.</summary>
    public long Since(int resource, int node, bool watched) => maintained.Length == 0 ? -1
        : (watched ? maintained : untouched)[(resource * nodes) + node];

    public bool IsGone(int resource) => gone.Length > 0 && gone[resource];

    public bool Restrains(int resource, int node)
    {
        if (IsGone(resource)) return true;
        for (var other = 0; other < nodes; other++)
        {
            if (untouched[(resource * nodes) + other] >= 0) return true;
        }

        return false;
    }
}
