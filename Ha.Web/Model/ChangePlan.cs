namespace Ha.Web.Model;

/// <summary>A change that the user reviews before it is rolled out.</summary>
/// <param name="Title">The dialog's heading.</param>
/// <param name="Confirm">The label of the button that applies it.</param>
/// <param name="Done">The heading after a successful rollout.</param>
/// <param name="Request">The request, without the reason.</param>
public sealed record ChangePlan(string Title, string Confirm, string Done, ChangeRequest Request)
{
    /// <summary>The result in one plain line, with which the review opens.</summary>
    public string? Summary { get; init; }

    public ImmutableArray<string> Effects { get; init; } = [];

    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Who gains access to what. The button that applies the change confirms it.</summary>
    public RiskReview? Review { get; init; }

    /// <summary>The servers of a service after a trial of its health check.</summary>
    public ImmutableArray<HaproxyServer> Servers { get; init; } = [];

    /// <summary>Validation errors, which prevent the change, or regressions, which need force.</summary>
    public ImmutableArray<FileError> Errors { get; init; } = [];

    /// <summary>The differences, if they are known already.</summary>
    public ImmutableArray<FileDifference>? Differences { get; init; }

    /// <summary>The URL from which to load the differences otherwise.</summary>
    public string? DifferencesUrl { get; init; }

    /// <summary>
    /// The differences in the cluster configuration. Such a change is followed as an operation instead of a rollout.
    /// </summary>
    public ImmutableArray<ConfigurationDifference>? Settings { get; init; }

    /// <summary>The generated HAProxy configuration.</summary>
    public string? Generated { get; init; }

    /// <summary>How to find the outcome after a failover, if the API's response was lost; null if nothing shows it.
    /// </summary>
    public Evidence? Evidence { get; init; }

    public bool IsDestructive { get; init; }

    public bool OffersUndo { get; init; } = true;

    /// <summary>Whether a form shows invalid fields and edit conflicts, so that they close the dialog.</summary>
    public bool HasForm { get; init; }

    /// <summary>Whether there are errors, and the only cause is that a site would get worse.</summary>
    public static bool CanForce(ImmutableArray<FileError> errors) =>
        !errors.IsEmpty && errors.All(static error => error.IsRegression == true);
}

/// <summary>How a <see cref="ChangePlan"/> ended.</summary>
/// <param name="Rollout">The last known state of its rollout; null if none began.</param>
/// <param name="Fault">Why the request failed, or why the rollout could not be followed.</param>
public sealed record ChangeOutcome(Rollout? Rollout, ApiFault? Fault)
{
    public static readonly ChangeOutcome None = new(null, null);

    /// <summary>The last known state of a change of the cluster configuration; null if none began.</summary>
    public CommandSnapshot? Operation { get; init; }

    public bool HasBegun => Rollout is not null || Operation is not null;

    public bool IsRunning => Rollout?.State == RolloutState.Running
        || (Operation is { } known && ProgressAppearance.IsInProgress(known.State));

    public bool Succeeded => Rollout?.State == RolloutState.Succeeded || Operation?.State == CommandState.Succeeded;

    /// <summary>Whether it has ended, and has left a change that can be undone.</summary>
    public bool HasChanged => !IsRunning && (Rollout?.Changed ?? Operation?.Changed ?? Succeeded);

    /// <summary>The heading of a result that is no success; null for any other, and while it runs.</summary>
    public string? Failure => this switch
    {
        { HasFailedSteps: true } => "A resource failed after the change",
        { Rollout: { State: RolloutState.Rejected, Changed: not true } } => "The change was rejected",
        { Rollout.State: RolloutState.RolledBack } => "The change failed, and was undone",
        { Rollout.State: RolloutState.Rejected } or { Operation.State: CommandState.Failed } => "The change failed",
        _ => null,
    };

    /// <summary>The configuration is active, but a resource failed to start or stop under it.</summary>
    public bool HasFailedSteps => Operation is { State: CommandState.Succeeded, Steps: var steps }
        && steps.Any(static step => step.State == StepState.Failed);
}
