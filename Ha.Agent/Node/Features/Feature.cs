using Ha.Core.Configuration;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Features;

/// <summary>
/// A part of the agent that owns its state and threads. <see cref="FeatureSet"/> calls these methods in the order in
/// which they are declared here. What a feature needs of another one is an argument of its constructor.
/// </summary>
internal abstract class Feature : IDisposable
{
    /// <summary>Claims control methods and peer topics.</summary>
    public virtual void Register(FeatureRoutes routes)
    {
    }

    /// <summary>All features exist, and the heartbeat loop is about to run.</summary>
    public virtual void Start()
    {
    }

    /// <summary>Loop: another configuration is active.</summary>
    public virtual void Configure(ActiveConfiguration configuration)
    {
    }

    /// <summary>Loop: adds the feature's state to a snapshot before it is published.</summary>
    public virtual ClusterSnapshot Complete(ClusterSnapshot snapshot) => snapshot;

    /// <summary>Loop: a snapshot has been published.</summary>
    public virtual void Observe(ClusterSnapshot snapshot)
    {
    }

    /// <summary>Loop: an event of any node.</summary>
    public virtual void Observe(ClusterEvent happened)
    {
    }

    /// <summary>The problems that this node reports. One thread calls this every two seconds.</summary>
    public virtual IEnumerable<ServiceFinding> FindProblems() => [];

    /// <summary>The engine has halted. Called on the last feature first.</summary>
    /// <param name="isClean">Whether it has stopped everything that had to stop.</param>
    public virtual void Halt(bool isClean)
    {
    }

    /// <summary>Completes a graceful shutdown.</summary>
    public virtual void Leave()
    {
    }

    /// <summary>Called on the last feature first, also after a crash of the loop.</summary>
    public abstract void Dispose();
}
