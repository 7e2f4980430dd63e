using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Runs the changes of services that are submitted here, and reports each as a rollout. Thread-safe.</summary>
internal sealed class ServiceEdits(ServiceHost host, ConfigurationEditor editor)
{
    private const int MaxKept = 256;

    /// <summary>Less than the time that clients of the control socket wait. A longer change continues.</summary>
    private static readonly TimeSpan ResponseLimit = TimeSpan.FromSeconds(12);

    private readonly Lock gate = new();
    private readonly OrderedDictionary<string, (string Set, Task<EditResult> Result)> edits = [];

    public bool IsIdle => Unfinished == 0;

    private int Unfinished
    {
        get
        {
            lock (gate) return edits.Values.Count(static edit => !edit.Result.IsCompleted);
        }
    }

    /// <summary>Usually returns after the adoption, so that the caller's next request sees the change.</summary>
    /// <param name="first">A step that must succeed before the change begins.</param>
    public async Task<ChangeResult> ApplyAsync(string set, Func<ConfigurationDocument, EditPlan> plan, string actor,
        string reason, bool isForced = false, Task<ChangeRejection?>? first = null)
    {
        if (Unfinished >= RecentRollouts.MaxQueued)
        {
            return new ChangeRejection
            {
                Kind = ChangeRejectionKind.Unavailable, Detail = "too many changes are queued; retry later",
            };
        }

        var (edit, limit) = (host.NewId(), Task.Delay(ResponseLimit, editor.Clock));
        var id = RecentRollouts.IdOfTrial(set, edit);
        var result = RunAsync();
        lock (gate)
        {
            if (edits.Count == MaxKept) edits.RemoveAt(0);
            edits[id] = (set, result);
        }

        return await Task.WhenAny(result, limit) == result && await result is { Rejection: { } rejection }
            ? rejection : Describe(id, set, result);

        async Task<EditResult> RunAsync() => first is not null && await first is { } failure ? new(default, failure)
            : await editor.ApplyAsync(plan, actor, reason, edit, isForced);
    }

    /// <summary>Null for the changes of other nodes.</summary>
    public Rollout? Find(string id)
    {
        lock (gate)
            return edits.TryGetValue(id, out var edit) ? Describe(id, edit.Set, edit.Result) with { Id = id } : null;
    }

    // The editor repeats an interrupted trial, so only its result is final.
    private Rollout Describe(string id, string set, Task<EditResult> edit)
    {
        var (queued, isEnded) = (RecentRollouts.Queued(id, set), edit.IsCompleted);
        var trial = host.FindRollout(id);
        if (!isEnded) return queued with { Steps = trial?.Steps ?? [] };
        if (edit.Exception is { } error) return Rejected(error.GetBaseException().Message, isCertain: false);
        return edit.Result switch
        {
            { FailedRollout: { } failed } => host.FindRollout(failed)
                ?? Rejected("the rollout has failed; see 'ha-agent events'", isCertain: true),
            { Rejection: { IsActive: true } why } => Rejected(why.Detail, isCertain: false) with { Changed = true },
            { Rejection: { Review: { } review } why } => Rejected(why.Detail, isCertain: true)
                with { Warnings = [.. review.Risks.Select(static risk => risk.Text)] },
            { Rejection: { } why } => Rejected(why.Detail, why.Kind != ChangeRejectionKind.Unavailable),
            _ when trial is { State: RolloutState.Running or RolloutState.Succeeded } => trial,
            // A change that the configuration had already has no trial. The files then follow the version.
            var adopted => Followed(host.RolloutOf(set, adopted.Version), adopted.IsUnchanged),
        };

        Rollout Rejected(string cause, bool isCertain) => queued with
        {
            State = RolloutState.Rejected, Changed = isCertain ? false : null,
            Errors = [new() { Node = host.Node, Message = cause }],
        };

        static Rollout Followed(Rollout rollout, bool isUnchanged) => rollout with
        {
            Changed = rollout.State == RolloutState.Succeeded ? !isUnchanged : null,
            Steps = isUnchanged ? [] : rollout.Steps,
        };
    }
}
