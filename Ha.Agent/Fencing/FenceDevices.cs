using Ha.Agent.Programs;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Fencing;

/// <summary>The fence devices of the cluster, as this node uses them.</summary>
internal sealed class FenceDevices : IDisposable
{
    private readonly FenceCalls calls;
    private readonly DeviceWatch watch;

    /// <summary>No device is called before a configuration names it.</summary>
    /// <param name="node">Name of this node.</param>
    /// <param name="configurationDirectory">The directory of ha.cf.</param>
    /// <param name="groups">Control groups; null when there are none here.</param>
    /// <param name="post">Takes what the engine must know, from any thread.</param>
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

    /// <summary>Looks at the devices of a document.</summary>
    public FenceDeviceCheck Check { get; }

    /// <summary>The fence agents of this node.</summary>
    public FenceAgents Agents { get; }

    /// <summary>Tests devices that need not be configured.</summary>
    public DeviceTester Tester { get; }

    /// <summary>Calls a device; returns at once.</summary>
    public void Run(FenceNode call) => calls.Run(call);

    /// <summary>A configuration holds: its devices are asked whether they answer. Returns at once.</summary>
    public void Configure(SafetySettings safety) => watch.Configure(safety);

    /// <summary>Asks the devices of a node now how it is, and waits for them.</summary>
    public ImmutableArray<FenceDeviceState> Ask(string node) => watch.Ask(node);

    /// <inheritdoc/>
    public void Dispose()
    {
        watch.Dispose();
        calls.Dispose();
    }
}
