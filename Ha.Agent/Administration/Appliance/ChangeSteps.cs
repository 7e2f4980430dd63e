using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Core.Appliance;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Appliance;

/// <summary>
/// Validates or submits one change through its usual path, and blocks until its outcome. A failure throws a
/// <see cref="RejectedException"/>.
/// </summary>
internal sealed class ChangeSteps(FileSets sets, Func<ControlCall, Task<ControlReply>> submit,
    Func<ControlCall, Task<ControlReply>> check, Func<ClusterSnapshot?> cluster, Func<ConfigurationHistory> history)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    public FileSets Sets => sets;

    public ConfigurationHistory History => history();

    /// <summary>Whether a rollout or a change of the configuration has yet to end.</summary>
    public bool IsChanging => sets.Overview.Sets.Keys.Any(set => sets.Latest(set)?.State == RolloutState.Running)
        || cluster()?.Operations.Any(static one => one is { Kind: CommandKind.Configure, FinishedAt: null }) != false;

    /// <summary>Returns when all members have the plan, if any, and this node has theirs.</summary>
    public void Share(PlanState? plan, CancellationToken limit)
    {
        if (plan is not null) sets.Share(plan);
        Await(() => sets.Plans.IsShared ? sets : null, limit);
    }

    public void Check(FileChange change) => ThrowIfAny(Sets.Check(change));

    public RiskReview? Check(ControlCall call, OperatorCommand command) => Accepted(check(With(call, command))).Review;

    public void Run(FileChange change, CancellationToken limit)
    {
        var queued = Sets.Submit(change).OrThrow();
        ThrowIfFailed(
            Await(() => Sets.Find(queued.Id) is { State: not RolloutState.Running } end ? end : null, limit));
    }

    public RiskReview? Run(ControlCall call, OperatorCommand command, Confirmation? confirmation)
    {
        var reply = Accepted(submit(With(call, command, confirmation)));
        var id = reply.Answer?.OperationId;
        var ended = Await(() => cluster()?.Operations.FirstOrDefault(operation =>
            operation.Id == id && operation.State is CommandState.Succeeded or CommandState.Failed), call.Cancellation);
        if (ended.State == CommandState.Succeeded) return reply.Review;

        if (ended.Changed != true && Sets.Find(ended.RolloutId ?? "") is { } rollout) ThrowIfFailed(rollout);
        var version = cluster()?.ConfigurationVersion;
        throw new RejectedException(new ChangeRejection
        {
            // Another change or a change of the members came between. One that was adopted and undone is not retried.
            Kind = ended is { Steps.IsEmpty: true, Changed: null } || version == command.ExpectedVersion
                ? ChangeRejectionKind.Outdated : ChangeRejectionKind.Conflict,
            Detail = ended.Detail, IsActive = ended.Changed == true ? true : null,
        });
    }

    private static ControlCall With(ControlCall call, OperatorCommand command, Confirmation? confirmation = null) =>
        call with { Request = call.Request with { Command = command, Confirmation = confirmation } };

    private static ControlReply Accepted(Task<ControlReply> request) => request.GetAwaiter().GetResult() switch
    {
        { Error: { } error } => throw new RejectedException(ChangeRejectionKind.Unavailable, error),
        { Answer.Rejection.Code: RejectionCode.Unconfirmed, Review: { } review } =>
            throw new RejectedException(ChangeRejection.Of(review)),
        { Answer.Rejection.Errors: [_, ..] errors } => throw new RejectedException(ApplianceReview.Invalid(errors)),
        { Answer.Rejection: { } rejection } => throw new RejectedException(new ChangeRejection
        {
            Kind = rejection.Code is RejectionCode.Busy or RejectionCode.VersionConflict ? ChangeRejectionKind.Outdated
                : rejection.Code == RejectionCode.NotReady ? ChangeRejectionKind.Unavailable
                : ChangeRejectionKind.Invalid,
            Detail = rejection.Detail,
        }),
        var reply => reply,
    };

    public static void ThrowIfAny(ImmutableArray<FileError> errors)
    {
        if (!errors.IsEmpty) throw new RejectedException(ApplianceReview.Invalid([])) { Findings = errors };
    }

    private static void ThrowIfFailed(Rollout rollout)
    {
        if (rollout.Errors.IsEmpty) return;
        if (rollout is { State: RolloutState.Rejected, Changed: false }) ThrowIfAny(rollout.Errors);

        throw new RejectedException(ChangeRejectionKind.Conflict, rollout.Changed == false
            ? "the change has failed, and the nodes have restored the previous files"
            : "the change has failed with an unknown outcome; see 'ha-agent files list'") { Findings = rollout.Errors };
    }

    private static T Await<T>(Func<T?> outcome, CancellationToken limit)
    {
        while (!limit.WaitHandle.WaitOne(PollInterval))
        {
            if (outcome() is { } ended) return ended;
        }

        throw new OperationCanceledException(limit);
    }
}
