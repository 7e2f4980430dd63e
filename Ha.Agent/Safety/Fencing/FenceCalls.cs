using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>
/// Runs fence calls on worker threads, in order for each target, and completes each exactly once. For an off-then-on
/// reboot it reports as soon as the node is confirmed off, so that recovery overlaps the power-on.
/// </summary>
internal sealed class FenceCalls : IDisposable
{
    /// <summary>Nodes that are fenced at once; more wait.</summary>
    private const int MaxCalls = 4;

    private readonly Lock gate = new();
    private readonly LinkedList<FenceNode> waiting = [];
    private readonly HashSet<string> busy = new(StringComparer.Ordinal);
    private readonly DevicePrograms programs;
    private readonly PowerSwitch power;
    private readonly Func<ClusterInput, bool> post;
    private readonly ManualResetEventSlim closing = new();
    private readonly WorkerThreads threads;

    /// <param name="post">Receives the results, on any thread.</param>
    public FenceCalls(DevicePrograms programs, Func<ClusterInput, bool> post)
    {
        this.programs = programs;
        this.post = post;
        power = new PowerSwitch(programs, closing.Wait);
        threads = new WorkerThreads("fence", MaxCalls, RunNext);
    }

    /// <summary>Does not block, because the heartbeat loop calls it.</summary>
    public void Run(FenceNode call)
    {
        lock (gate) waiting.AddLast(call);
        threads.Offer();
    }

    /// <summary>
    /// Calls in progress continue until their own timeouts, so a node that is being rebooted is powered on again.
    /// </summary>
    public void Dispose()
    {
        closing.Set();
        threads.Dispose();
    }

    private void RunNext()
    {
        FenceNode? call;
        lock (gate) call = TakeNext_NeedsLock();
        if (call is null) return;
        Carry(call);
        bool more;
        lock (gate)
        {
            busy.Remove(call.Target);
            more = waiting.Count > 0;
        }

        if (more) threads.Offer();
    }

    // An "on" that is late must not overtake the next "off".
    private FenceNode? TakeNext_NeedsLock()
    {
        for (var node = waiting.First; node is not null; node = node.Next)
        {
            if (!busy.Add(node.Value.Target)) continue;
            waiting.Remove(node);
            return node.Value;
        }

        return null;
    }

    private void Carry(FenceNode call)
    {
        var began = Stopwatch.GetTimestamp();
        var abilities = new FenceAbilities();
        var response = Guarded(() =>
        {
            // Usually cached. An agent that hangs here must leave time for the fencing itself.
            abilities = programs.Of(call.Device).AbilitiesOf(call.Device, call.Timeout / 4);
            var left = call.Timeout - Stopwatch.GetElapsedTime(began);
            if (left < call.Timeout / 2) left = call.Timeout / 2;
            return call.Action switch
            {
                FenceAction.Reboot or FenceAction.Off => power.Fence(call, abilities, left),
                FenceAction.On => power.On(call, abilities),
                FenceAction.Monitor => programs.Check(call.Device, abilities, call.Target, left),
            };
        });
        post(new FenceCompleted
        {
            Number = call.Number, Outcome = response.Outcome, Effect = response.Effect, Output = response.Output,
            Duration = Stopwatch.GetElapsedTime(began),
        });
        if (call.Action != FenceAction.Reboot || !response.IsGood || abilities.Resets
            || response.Effect != FenceEffect.AsRequested) return;
        var back = Guarded(() => power.On(call, abilities));
        if (back.IsGood) return;
        post(new ShellReported
        {
            Kind = EventKind.FencingFailed, Severity = EventSeverity.Warning, Subject = call.Target,
            Message = FenceMessages.FenceRebootIncomplete(call.Device.Id, call.Target, back.Output),
        });
    }

    // Resource exhaustion must not leave a call without a result.
    private static DeviceResponse Guarded(Func<DeviceResponse> query)
    {
        try
        {
            return query();
        }
        catch (Exception refused) when (Shortage.Of(refused) is not null
            || refused is IOException or UnauthorizedAccessException)
        {
            return new(FenceOutcome.Failed, $"the device could not be called: {refused.Message}");
        }
    }
}
