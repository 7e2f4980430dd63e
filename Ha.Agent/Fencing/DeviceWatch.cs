using System.Diagnostics;
using Ha.Agent.Programs;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Fencing;

/// <summary>
/// Asks the fence devices that this node would use how the other nodes are: at the start, after each change of them,
/// and daily; while one does not answer, all are asked again, soon and then each five minutes. So a wrong password is
/// known long before it matters.
/// </summary>
internal sealed class DeviceWatch : IDisposable
{
    /// <summary>Time between two rounds when all is well.</summary>
    public static readonly TimeSpan Daily = TimeSpan.FromDays(1);

    /// <summary>The same while a device does not answer: it begins with <see cref="FirstPause"/> and doubles.</summary>
    public static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(5);

    /// <summary>A node that boots may have no network yet: before the first word about a device it is asked again after
    /// so long.</summary>
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(5);

    /// <summary>The timeout of a background status query.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>The timeout of a status query that an operator waits for.</summary>
    private static readonly TimeSpan LimitNow = TimeSpan.FromSeconds(10);

    /// <summary>So many times as long as one answer it takes to switch a node off: the agent asks before and after,
    /// and this node once more.</summary>
    private const int AnswersOfAnOff = 5;

    private readonly string node;
    private readonly DevicePrograms programs;
    private readonly Func<ClusterInput, bool> post;
    private readonly Lock gate = new();
    private readonly WorkerThreads thread;
    private readonly Timer timer;
    private SafetySettings? wanted;
    private string asked = "";
    private readonly ManualResetEventSlim closing = new();
    private TimeSpan pause = FirstPause;
    private bool hasReported;

    /// <summary>Nothing is asked before <see cref="Configure"/>.</summary>
    /// <param name="node">Name of this node.</param>
    /// <param name="programs">Speak to the devices.</param>
    /// <param name="post">Takes what was found.</param>
    public DeviceWatch(string node, DevicePrograms programs, Func<ClusterInput, bool> post)
    {
        this.node = node;
        this.programs = programs;
        this.post = post;
        thread = new WorkerThreads("fence devices", 1, AskAll);
        timer = new Timer(_ => thread.Offer(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>A configuration holds. Returns at once; devices that have not changed are not asked again.</summary>
    public void Configure(SafetySettings safety)
    {
        var key = string.Join('\n', safety.Devices.Select(static device =>
            $"{device.Id} {device.Agent} {string.Join(' ', device.Parameters)} {string.Join(' ', device.Plugs)}")
            .Concat(safety.Levels.Select(static level => $"{level.Node} {string.Join(' ', level.Devices)}")));
        lock (gate)
        {
            if (wanted is not null && key == asked) return;
            asked = key;
            wanted = safety;
        }

        thread.Offer();
    }

    /// <summary>Asks every device of a node now, all at once, and waits for the answers, but not for long.</summary>
    /// <param name="target">The node.</param>
    public ImmutableArray<FenceDeviceState> Ask(string target)
    {
        SafetySettings? safety;
        lock (gate) safety = wanted;
        if (safety is null) return [];
        var asking = safety.Devices.Where(device => device.Plugs.ContainsKey(target))
            .Select(device => Task.Run(() => Ask(safety, device, target, LimitNow))).ToArray();
        return [.. Task.WhenAll(asking).GetAwaiter().GetResult()];
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (gate)
        {
            closing.Set();
            timer.Dispose();
        }

        thread.Dispose();
    }

    private void AskAll()
    {
        SafetySettings? safety;
        lock (gate) safety = wanted;
        if (safety is null || (safety.Devices.IsEmpty && !hasReported)) return;
        var found = AskAll(safety);
        if (!hasReported && !found.All(static one => one.Answers) && !closing.Wait(FirstPause)) found = AskAll(safety);
        hasReported = true;
        post(new FenceDevicesSeen(found)
        {
            IsolatingAgents = [.. safety.Devices.Where(Isolates).Select(static device => device.Agent)],
        });
        var allRespond = found.All(static one => one.Answers);
        pause = allRespond ? FirstPause : pause + pause < MaxPause ? pause + pause : MaxPause;
        lock (gate)
        {
            if (!closing.IsSet) timer.Change(allRespond ? Daily : pause, Timeout.InfiniteTimeSpan);
        }
    }

    private ImmutableArray<FenceDeviceState> AskAll(SafetySettings safety) =>
    [
        .. safety.Devices.SelectMany(device => device.Plugs.Keys
            .Where(target => target != node).Select(target => CheckInBackground(safety, device, target))),
    ];

    // A device that says "on" after 15 s has not switched anything off after 60.
    private FenceDeviceState CheckInBackground(SafetySettings safety, FenceDevice device, string target)
    {
        var began = Stopwatch.GetTimestamp();
        var state = Ask(safety, device, target, Limit);
        return state.Answers && TooSlow(device, Stopwatch.GetElapsedTime(began)) is { } problem
            ? state with { Answers = false, Detail = problem } : state;
    }

    /// <summary>Why a device that answers can hardly switch a node off in its timeout; null when it can.</summary>
    /// <param name="device">The device.</param>
    /// <param name="took">How long it took to say how a node is.</param>
    internal static string? TooSlow(FenceDevice device, TimeSpan took)
    {
        var needed = took * AnswersOfAnOff;
        if (needed <= device.Timeout) return null;
        var cipher = device.Agent == "fence_ipmilan" && !device.Parameters.ContainsKey("cipher")
            ? ", or set `\"cipher\": \"3\"` if the BMC cannot list its cipher suites"
            : "";
        return $"the status query took {took.TotalSeconds:0.#} s, so powering off would take about "
            + $"{needed.TotalSeconds:0} s and time out after {device.Timeout.TotalSeconds:0.###} s: increase the "
            + $"device's `timeout`{cipher}";
    }

    private bool Isolates(FenceDevice device)
    {
        try
        {
            return programs.Of(device).AbilitiesOf(device, LimitNow).Isolates;
        }
        catch (Exception refused) when (DevicePrograms.IsLocalFailure(refused))
        {
            // The first call of the device reports it to the engine as well.
            return false;
        }
    }

    private FenceDeviceState Ask(SafetySettings safety, FenceDevice device, string target, TimeSpan limit)
    {
        FenceDeviceState State(bool answers, string detail) =>
            new(node, device.Id, target, answers, detail, DateTimeOffset.UtcNow);

        if (FenceTopology.Of(safety, target).Any(
            stage => stage.HasOnlyHeuristics && stage.Devices.Any(member => member.Id == device.Id)))
            return State(false, $"{device.Agent} only tests a condition, and no device follows it in its level");
        var (responds, response) = programs.Query(device, target, limit);
        return State(responds, response);
    }
}
