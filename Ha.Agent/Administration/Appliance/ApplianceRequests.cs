using Ha.Agent.Linux.Netlink;
using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Core.Appliance;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Appliance;

/// <summary>The control method <c>appliance</c>. It handles one document or undo at a time.</summary>
internal sealed class ApplianceRequests(AppliancePlanner planner, ChangeSteps steps) : IDisposable
{
    /// <summary>Long enough for a node that has just been set up, or for the same document on another node.</summary>
    private static readonly TimeSpan RetryLimit = TimeSpan.FromSeconds(30), RetryDelay = TimeSpan.FromSeconds(2);

    private readonly SemaphoreSlim turn = new(1, 1);
    private readonly ChangeTurns turns = new(steps);

    public async Task<ControlReply> RespondAsync(ControlCall call)
    {
        var request = call.Request.Appliance ?? new();
        if (request.Resume && (turns.Due is null || turn.CurrentCount == 0)) return call.Reply;

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(call.Cancellation);
        limit.CancelAfter(ApplyOptions.TimeLimit);
        if (request.End is null && !await turn.WaitAsync(RetryLimit, limit.Token))
            return Unavailable(call, "another document is being applied on this node; retry when it is done");

        try
        {
            // A thread of its own, because rollouts take too long for the fixed pool.
            return await Task.Factory.StartNew(() => Retry(call with { Cancellation = limit.Token }), limit.Token,
                TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        catch (OperationCanceledException) when (!call.Cancellation.IsCancellationRequested)
        {
            return Unavailable(call, "the change has timed out, and may still take effect; see the audit log");
        }
        catch (Exception error) when (RevisionStore.IsFailure(error) || error is NetlinkException)
        {
            return Unavailable(call, $"{steps.Sets.Node} cannot prepare the change ({error.Message}); retry");
        }
        finally
        {
            if (request.End is null) turn.Release();
        }
    }

    public void Dispose() => turn.Dispose();

    private static ControlReply Unavailable(ControlCall call, string detail) =>
        call.Reply with { Rejection = new() { Kind = ChangeRejectionKind.Unavailable, Detail = detail } };

    private ControlReply Retry(ControlCall call)
    {
        for (var clock = Stopwatch.StartNew(); ;)
        {
            var reply = Respond(call, call.Request.Appliance ?? new());
            if (reply.Rejection?.Kind is not (ChangeRejectionKind.Outdated or ChangeRejectionKind.Unavailable)
                || reply is { Begun: not null } or { Rejection.IsActive: true }
                || steps.Sets.Overview.Cluster.Maintenance || clock.Elapsed > RetryLimit
                || call.Cancellation.WaitHandle.WaitOne(RetryDelay)) return reply;
        }
    }

    private ControlReply Respond(ControlCall call, ApplianceRequest request)
    {
        try
        {
            if (request.End is { } id) turns.End(id, call.Cancellation);
            return request.End is not null ? call.Reply
                : request.Undo is { } undo ? Undo(call, undo, request.Options ?? new())
                : request.Document is { } document ? Apply(call, document, request.Options ?? new())
                : request.Resume ? turns.Resume(call)
                : call.Reply with { Appliance = planner.Export(request.WithSecrets) };
        }
        catch (RejectedException rejected)
        {
            return call.Reply with { Rejection = rejected.Rejection };
        }
        catch (CertificateException rejected)
        {
            return call.Reply with { Rejection = rejected.Rejection };
        }
    }

    private ControlReply Apply(ControlCall call, ApplianceDocument document, ApplyOptions options)
    {
        if (options.Reason is null or "") options = options with { Reason = "Apply the appliance document" };
        return Run(call, planner.Plan(document, options.Prune, call.Actor, options.Reason), options, document);
    }

    private ControlReply Undo(ControlCall call, UndoRequest undo, ApplyOptions options)
    {
        if (options.Reason is null or "") options = options with { Reason = planner.ReasonFor(undo) };
        return Run(call, planner.Plan(undo, call.Actor, options.Reason), options, document: null);
    }

    private ControlReply Run(ControlCall call, AppliancePlan plan, ApplyOptions options, ApplianceDocument? document)
    {
        var begun = BegunChange.Of(plan, call, options, steps.Sets);
        var change = new ApplianceChange(steps, begun, call);
        try
        {
            var (named, review) = ((BegunApply?)null, change.Check());
            if (!options.DryRun && (plan is not { Next: null, Files: [] } || begun.Rest is not null))
                (named, review) = turns.Begin(begun, call);
            return call.Reply with
            {
                Begun = named,
                Applied = review is not var (version, risks) ? plan.Result : plan.Result with
                {
                    Risks = risks, BaseVersion = version,
                    Warnings = [.. plan.Result.Warnings.Except(risks.Select(static risk => risk.Text))],
                },
            };
        }
        catch (RejectedException rejected)
        {
            var why = rejected.Rejection;
            return call.Reply with
            {
                Rejection = why with
                {
                    Kind = why.Kind == ChangeRejectionKind.Invalid && change.IsOutdated
                        ? ChangeRejectionKind.Outdated : why.Kind,
                    Errors =
                    [
                        .. document is null ? why.Errors
                            : new DeclaredConfiguration(document).Locate(plan.Next ?? plan.Present, why.Errors),
                        .. planner.Locate(document ?? new(), plan, rejected.Findings),
                    ],
                },
            };
        }
    }
}
