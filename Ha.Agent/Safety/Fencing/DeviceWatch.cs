using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>
/// Polls this node's fence devices, so that a wrong password is found before it matters: at startup, after each change,
/// and daily. While one fails, all are retried with a backoff of up to five minutes.
/// </summary>
internal sealed class DeviceWatch : IDisposable
{
    /// <summary>The interval while all devices respond.</summary>
    public static readonly TimeSpan Daily = TimeSpan.FromDays(1);

    /// <summary>The limit of the backoff, which doubles from <see cref="FirstPause"/>.</summary>
    public static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(5);

    /// <summary>
    /// A booting node may have no network yet, so a device is retried after this time before it is reported.
    /// </summary>
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(5);

    /// <summary>The timeout of a background status query.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>The timeout of a status query that an operator waits for.</summary>
    private static readonly TimeSpan LimitNow = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Powering off takes this many response times: the fence agent queries before and after, and this node once more.
    /// </summary>
    private const int QueriesPerPowerOff = 5;

    private readonly string node;
    private readonly DevicePrograms programs;
    private readonly Func<ClusterInput, bool> post;
    private readonly Lock gate = new();
    private readonly WorkerThreads thread;
    private readonly Timer timer;
    private SafetySettings? wanted;
    private string requested = "";
    private readonly ManualResetEventSlim closing = new();
    private TimeSpan pause = FirstPause;
    private bool hasReported;

    /// <summary>Queries nothing before <see cref="Configure"/>.</summary>
    public DeviceWatch(string node, DevicePrograms programs, Func<ClusterInput, bool> post)
    {
        this.node = node;
        this.programs = programs;
        this.post = post;
        thread = new WorkerThreads("fence devices", 1, QueryAll);
        timer = new Timer(_ => thread.Offer(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Does not block. Unchanged devices are not queried again.</summary>
    public void Configure(SafetySettings safety)
    {
        var key = string.Join('\n', safety.Devices.Select(static device =>
            $"{device.Id} {device.Agent} {string.Join(' ', device.Parameters)} {string.Join(' ', device.Plugs)}")
            .Concat(safety.Levels.Select(static level => $"{level.Node} {string.Join(' ', level.Devices)}")));
        lock (gate)
        {
            if (wanted is not null && key == requested) return;
            requested = key;
            wanted = safety;
        }

        thread.Offer();
    }

    /// <summary>Queries all devices of a node in parallel, and waits for a short time.</summary>
    public ImmutableArray<FenceDeviceState> Query(string target)
    {
        SafetySettings? safety;
        lock (gate) safety = wanted;
        if (safety is null) return [];
        var pending = safety.Devices.Where(device => device.Plugs.ContainsKey(target))
            .Select(device => Task.Run(() => Query(safety, device, target, LimitNow))).ToArray();
        return [.. Task.WhenAll(pending).GetAwaiter().GetResult()];
    }

    public void Dispose()
    {
        lock (gate)
        {
            closing.Set();
            timer.Dispose();
        }

        thread.Dispose();
    }

    private void QueryAll()
    {
        SafetySettings? safety;
        lock (gate) safety = wanted;
        if (safety is null || (safety.Devices.IsEmpty && !hasReported)) return;
        var found = QueryAll(safety);
        if (!hasReported && !found.All(static other => other.Answers) && !closing.Wait(FirstPause))
            found = QueryAll(safety);
        hasReported = true;
        post(new FenceDevicesSeen(found)
        {
            IsolatingAgents = [.. safety.Devices.Where(Isolates).Select(static device => device.Agent)],
        });
        var allRespond = found.All(static other => other.Answers);
        pause = allRespond ? FirstPause : pause + pause < MaxPause ? pause + pause : MaxPause;
        lock (gate)
        {
            if (!closing.IsSet) timer.Change(allRespond ? Daily : pause, Timeout.InfiniteTimeSpan);
        }
    }

    private ImmutableArray<FenceDeviceState> QueryAll(SafetySettings safety) =>
    [
        .. safety.Devices.SelectMany(device => device.Plugs.Keys
            .Where(target => target != node).Select(target => CheckInBackground(safety, device, target))),
    ];

    // A device that needs 15 s for a status cannot power off within 60 s.
    private FenceDeviceState CheckInBackground(SafetySettings safety, FenceDevice device, string target)
    {
        var began = Stopwatch.GetTimestamp();
        var state = Query(safety, device, target, Limit);
        return state.Answers && TooSlow(device, Stopwatch.GetElapsedTime(began)) is { } problem
            ? state with { Answers = false, Detail = problem } : state;
    }

    /// <summary>Why a responding device is unlikely to power a node off within its timeout; null if it can.</summary>
    /// <param name="took">The duration of its status query.</param>
    internal static string? TooSlow(FenceDevice device, TimeSpan took)
    {
        var needed = took * QueriesPerPowerOff;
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

    private FenceDeviceState Query(SafetySettings safety, FenceDevice device, string target, TimeSpan limit)
    {
        FenceDeviceState State(bool responses, string detail) =>
            new(node, device.Id, target, responses, detail, DateTimeOffset.UtcNow);

        if (FenceTopology.Of(safety, target).Any(
            stage => stage.HasOnlyHeuristics && stage.Devices.Any(member => member.Id == device.Id)))
            return State(false, $"{device.Agent} only tests a condition, and no device follows it in its level");
        var (responds, response) = programs.Query(device, target, limit);
        return State(responds, response);
    }
}
