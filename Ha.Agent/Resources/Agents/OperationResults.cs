using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Masking;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Recent results of the <see cref="MaxResources"/> most recently used resources. Each keeps <see
/// cref="ResultRing.Kept"/> successful monitors and as many other results, so that monitors do not evict the start,
/// within <see cref="ResultRing.MaxText"/> characters. Never blocks, because virtual IP results come from the heartbeat
/// thread.
/// </summary>
internal sealed class OperationResults
{
    /// <summary>Bounds the stored text to a few MiB.</summary>
    public const int MaxResources = 512;

    private readonly ConcurrentDictionary<string, ResultRing> rings = new(StringComparer.Ordinal);

    /// <summary>Must not be called concurrently for one resource.</summary>
    /// <param name="result">Must contain no secrets.</param>
    public void Add(
        RunOperation operation, OperationResult result, ProgramEnd? program, DateTimeOffset at, TimeSpan duration)
    {
        var resource = operation.Resource;
        var printed = ProgramOutput.Mask(program?.Output ?? "", resource.Parameters, resource.Arguments);
        Ring(resource.Id).Add(new ResourceResult
        {
            Number = operation.Number, Operation = operation.Kind, IntervalMs = IntervalMs(operation), At = at,
            DurationMs = Math.Round(duration.TotalMilliseconds, 3), Outcome = result.Outcome,
            ExitCode = program is { Failure: null } ended ? ended.Code : null,
            Reason = Reason(result.Output, printed), Output = printed,
        });
    }

    /// <summary>The results of one resource or, for null, the latest of each resource, sorted by id.</summary>
    public ImmutableArray<ResourceResults> Read(string? resource, string node)
    {
        if (resource is not null)
            return rings.TryGetValue(resource, out var ring) ? [new(resource, node, ring.Read())] : [];
        return
        [
            .. rings.ToArray().OrderBy(static pair => pair.Key, StringComparer.Ordinal)
                .Select(pair => new ResourceResults(pair.Key, node, [.. pair.Value.Read().Take(1)]))
                .Where(static results => !results.Results.IsEmpty),
        ];
    }

    private ResultRing Ring(string resource)
    {
        if (rings.TryGetValue(resource, out var ring)) return ring;
        if (rings.Count >= MaxResources)
            rings.TryRemove(rings.MinBy(static pair => pair.Value.LastNumber).Key, out _);
        return rings.GetOrAdd(resource, static _ => new ResultRing());
    }

    private static long IntervalMs(RunOperation operation) => operation.Kind != OperationKind.Monitor ? 0
        : (long)(operation.Resource.Monitors.FirstOrDefault(monitor => monitor.Depth == operation.Depth)?.Interval
            ?? TimeSpan.Zero).TotalMilliseconds;

    // The output is shown separately, so the reason need not repeat it.
    private static string Reason(string output, string printed) =>
        printed.Length > 0 && output.EndsWith(printed, StringComparison.Ordinal)
            ? output[..^printed.Length].TrimEnd(' ', ':') : output;
}

/// <summary>The recent results of one resource. Allows one writer and concurrent readers.</summary>
internal sealed class ResultRing
{
    /// <summary>Applies separately to successful monitors and to other results.</summary>
    public const int Kept = 16;

    /// <summary>Total characters of reasons and output; older results are evicted first.</summary>
    public const int MaxText = 16 * 1024;

    private readonly ResourceResult?[] monitors = new ResourceResult?[Kept];
    private readonly ResourceResult?[] others = new ResourceResult?[Kept];
    private int nextMonitor;
    private int nextOther;
    private int text;

    public long LastNumber { get; private set; }

    public void Add(ResourceResult result)
    {
        LastNumber = result.Number;
        text += Text(result);
        if (result is { Operation: OperationKind.Monitor, Outcome: OperationOutcome.Succeeded })
            Put(monitors, ref nextMonitor, result);
        else
            Put(others, ref nextOther, result);
        while (text > MaxText && Oldest(result) is var (slots, index)) Put(slots, ref index, null);
    }

    /// <summary>Newest first.</summary>
    public ImmutableArray<ResourceResult> Read() =>
    [
        .. monitors.Concat(others).OfType<ResourceResult>().OrderByDescending(static result => result.Number),
    ];

    private void Put(ResourceResult?[] slots, ref int next, ResourceResult? result)
    {
        if (slots[next] is { } old) text -= Text(old);
        Volatile.Write(ref slots[next], result);
        next = (next + 1) % Kept;
    }

    // Successful monitors are evicted first.
    private (ResourceResult?[] Slots, int Index)? Oldest(ResourceResult newest)
    {
        foreach (var slots in new[] { monitors, others })
        {
            var oldest = slots.OfType<ResourceResult>().Where(result => result != newest)
                .MinBy(static result => result.Number);
            if (oldest is not null) return (slots, Array.IndexOf(slots, oldest));
        }

        return null;
    }

    private static int Text(ResourceResult result) => result.Reason.Length + result.Output.Length;
}
