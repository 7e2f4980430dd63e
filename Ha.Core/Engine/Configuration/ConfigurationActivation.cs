using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;

namespace Ha.Core.Engine.Configuration;

/// <summary>Makes all components run another configuration within one step.</summary>
internal sealed class ConfigurationActivation(EngineStep step, RunningConfiguration running, ResourceExecutor executor,
    ClusterFencing fencing)
{
    public void Activate(
        ActiveConfiguration active, ConfigurationHistory history, TransitionCause cause, ConfigurationSides? sides)
    {
        running.Active = active;
        fencing.Configure();
        executor.Configure();
        step.Effects.Add(new StoreConfiguration(history) { Active = active, Sides = sides });
        step.NoteCause(cause);
        step.RequestPlan();
        step.RequestReport();
        step.RequestSnapshot();
    }
}
