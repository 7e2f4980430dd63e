using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>The fence devices of the cluster, as this node uses them.</summary>
internal sealed class FenceDevices : IDisposable
{
    private readonly FenceCalls calls;
    private readonly DeviceWatch watch;

    /// <summary>No device is called before a configuration names it.</summary>
    /// <param name="post">Posts inputs to the engine, from any thread.</param>
    /// <param name="watchdogDefect">Why other nodes cannot count on this node's watchdog; null when they can.</param>
    public FenceDevices(string node, string configurationDirectory, ControlGroup? groups, Func<ClusterInput, bool> post,
        string? watchdogDefect)
    {
        var process = new DeviceProcess(groups);
        Agents = FenceAgents.Of(configurationDirectory, process);
        var programs = new DevicePrograms(new FenceAgentProgram(Agents, process), new StonithProgram(process));
        Check = new FenceDeviceCheck(Agents, watchdogDefect);
        Tester = new DeviceTester(node, Agents, programs);
        calls = new FenceCalls(programs, post);
        watch = new DeviceWatch(node, programs, post);
    }

    public FenceDeviceCheck Check { get; }

    public FenceAgents Agents { get; }

    public DeviceTester Tester { get; }

    /// <summary>Calls a device; returns at once.</summary>
    public void Run(FenceNode call) => calls.Run(call);

    /// <summary>Has the devices checked in the background.</summary>
    public void Configure(SafetySettings safety) => watch.Configure(safety);

    /// <summary>Queries a node's power state; blocks until its devices respond.</summary>
    public ImmutableArray<FenceDeviceState> QueryStatus(string node) => watch.Query(node);

    public void Dispose()
    {
        watch.Dispose();
        calls.Dispose();
    }
}
