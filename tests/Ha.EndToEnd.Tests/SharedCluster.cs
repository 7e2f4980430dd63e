using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>The cluster that one test of a class has restored, and that the next one uses.</summary>
public sealed class SharedCluster : IDisposable
{
    private ReferenceCluster? idle;

    /// <summary>The idle cluster, without its earlier events; null if there is none with these timers.</summary>
    internal ReferenceCluster? Take(TimerProfile timers)
    {
        if (idle?.Timers != timers) return null;
        var taken = idle;
        idle = null;
        foreach (var node in taken.Nodes) node.IgnoreEarlierEvents();
        return taken;
    }

    /// <summary>Keeps a cluster for the next test. The probe stops meanwhile, because it costs CPU time.</summary>
    internal void Keep(ReferenceCluster cluster)
    {
        Dispose();
        cluster.StopProbe();
        idle = cluster;
    }

    public void Dispose() => idle?.Dispose();
}
