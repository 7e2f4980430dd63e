using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Masking;
using Ha.Core.Model;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Runs the engine's operations on local resources: virtual IPs on the caller's thread, scripts on worker threads, one
/// operation per resource at a time. Each operation completes exactly once. Disposal kills running scripts, but never
/// the services that they have started.
/// </summary>
internal sealed class LocalResources : IDisposable
{
    /// <summary>The limit of concurrent scripts; further operations are queued.</summary>
    public const int MaxScripts = 16;

    private readonly Lock gate = new();
    private readonly VirtualIps virtualIps;
    private readonly AgentClasses classes;
    private readonly Action<OperationCompleted> completed;
    private readonly OperationResults results = new();
    private readonly LinkedList<RunOperation> waiting = [];
    private readonly Dictionary<string, ChildProcess?> busy = [];
    private readonly Shortages? shortages;
    private readonly WorkerThreads threads;

    // The virtual IP operations of one call of Run. Caller's thread only.
    private readonly List<RunOperation> addresses = [];
    private bool closed;

    /// <param name="virtualIps">Handles <c>builtin:vip</c>.</param>
    /// <param name="classes">Handles all other types.</param>
    /// <param name="completed">Must not throw. Called on the thread of <c>Run</c> for virtual IPs, unless the
    /// claim waits for address probes; otherwise on a worker thread.</param>
    public LocalResources(VirtualIps virtualIps, AgentClasses classes, Action<OperationCompleted> completed,
        Shortages? shortages = null)
    {
        this.shortages = shortages;
        this.virtualIps = virtualIps;
        this.classes = classes;
        this.completed = completed;
        threads = new WorkerThreads("script", MaxScripts, RunNext);
    }

    /// <summary>Readable from any thread.</summary>
    public OperationResults Results => results;

    /// <summary>Completes virtual IP operations that need not wait; only queues scripts.</summary>
    public void Run(IReadOnlyList<RunOperation> operations)
    {
        for (var i = 0; i < operations.Count; i++)
        {
            if (!VirtualIps.Knows(operations[i].Resource)) RunElsewhere(operations[i]);
            else addresses.Add(operations[i]);
        }

        if (addresses.Count == 0) return;
        var begin = OperationBegin.Now;
        virtualIps.Run(addresses, (operation, result) => completed(Ended(operation, result, null, begin)));
        addresses.Clear();
    }

    private void RunElsewhere(RunOperation operation)
    {
        lock (gate)
        {
            ObjectDisposedException.ThrowIf(closed, this);
            waiting.AddLast(operation);
        }

        threads.Offer();
    }

    public void Dispose()
    {
        List<RunOperation> called;
        lock (gate)
        {
            if (closed) return;
            closed = true;
            called = [.. waiting];
            waiting.Clear();
            foreach (var child in busy.Values) child?.Kill();
        }

        foreach (var operation in called)
        {
            completed(new OperationCompleted
            {
                Number = operation.Number, Outcome = OperationOutcome.Cancelled, Output = "The agent is shutting down.",
                Duration = TimeSpan.Zero,
            });
        }

        threads.Dispose();
    }

    private void RunNext()
    {
        RunOperation? operation;
        lock (gate) operation = closed ? null : TakeNext_NeedsLock();
        if (operation is not null) RunScript(operation);
    }

    /// <summary>The first queued operation whose resource is idle.</summary>
    private RunOperation? TakeNext_NeedsLock()
    {
        for (var node = waiting.First; node is not null; node = node.Next)
        {
            if (!busy.TryAdd(node.Value.Resource.Id, null)) continue;
            waiting.Remove(node);
            return node.Value;
        }

        return null;
    }

    private void RunScript(RunOperation operation)
    {
        var begin = OperationBegin.Now;
        var resource = operation.Resource;
        var call = new AgentCall(
            resource, operation.Kind, operation.Timeout, operation.Depth, child => Track(resource, child))
        {
            FormerId = operation.FormerId,
        };
        // Recorded before the next operation on this resource can begin.
        var ended = Ended(operation, Run(call), call.Program, begin);
        bool more;
        lock (gate)
        {
            busy.Remove(resource.Id);
            more = waiting.Count > 0;
        }

        completed(ended);
        if (more) threads.Offer();
    }

    private OperationResult Run(AgentCall call)
    {
        try
        {
            return classes.Run(call);
        }
        catch (Exception thrown) when (Shortage.Of(thrown) is { } lack)
        {
            shortages?.Refused(lack, ExhaustionMessages.ExhaustionInOperation(call.Kind, call.Resource.Id));
            return OperationResult.Waiting(
                Shortages.ConditionOf(lack), $"The operation could not run: {thrown.Message}");
        }
        catch (Exception thrown) when (thrown is IOException or UnauthorizedAccessException or SocketException)
        {
            return OperationResult.Failed(thrown.Message);
        }
    }

    private void Track(ResourceDefinition resource, ChildProcess child)
    {
        lock (gate)
        {
            busy[resource.Id] = child;
            if (closed) child.Kill();
        }
    }

    private OperationCompleted Ended(
        RunOperation operation, OperationResult result, ProgramEnd? program, OperationBegin begin)
    {
        var duration = begin.Elapsed;
        var output = ProgramOutput.Mask(result.Output, operation.Resource.Parameters, operation.Resource.Arguments);
        results.Add(operation, result with { Output = output }, program, begin.At, duration);
        return new()
        {
            Number = operation.Number, Outcome = result.Outcome, Duration = duration, Output = output,
            WaitsFor = result.WaitsFor,
        };
    }
}

/// <param name="At">Wall clock, UTC.</param>
/// <param name="Stamp">A <see cref="Stopwatch"/> timestamp.</param>
internal readonly record struct OperationBegin(DateTimeOffset At, long Stamp)
{
    public static OperationBegin Now => new(DateTimeOffset.UtcNow, Stopwatch.GetTimestamp());

    public TimeSpan Elapsed => Stopwatch.GetElapsedTime(Stamp);
}
