namespace Ha.Web.Model;

/// <summary>The appearance of events, operations and their steps.</summary>
public static class ProgressAppearance
{
    public static Appearance Of(StepState state) => state switch
    {
        StepState.Pending => new(Tone.Neutral, Shape.Ring, "Pending", "The step is waiting for other steps."),
        StepState.Running => new(Tone.Busy, Shape.Half, "Running", "The step is in progress."),
        StepState.Succeeded => new(Tone.Good, Shape.Check, "Succeeded", "The step succeeded."),
        StepState.Failed => new(Tone.Bad, Shape.Square, "Failed", "The step failed."),
        StepState.Cancelled => new(Tone.Neutral, Shape.Cross, "Canceled", "The step never ran."),
    };

    public static Appearance Of(CommandState state) => state switch
    {
        CommandState.Queued => new(Tone.Busy, Shape.Ring, "Queued", "Waiting for the cluster."),
        CommandState.Running => new(Tone.Busy, Shape.Half, "Running", "The cluster is running the command."),
        CommandState.Succeeded => new(Tone.Good, Shape.Check, "Succeeded", "The requested state was reached."),
        CommandState.Failed => new(Tone.Bad, Shape.Square, "Failed", "The requested state cannot be reached."),
    };

    public static Appearance Of(EventSeverity severity) => severity switch
    {
        EventSeverity.Info => new(Tone.Neutral, Shape.Dot, "Info", "No action is needed."),
        EventSeverity.Warning => new(Tone.Warning, Shape.Triangle, "Warning", "May need attention."),
        EventSeverity.Error => new(Tone.Bad, Shape.Square, "Error", "A failure occurred."),
        EventSeverity.Critical =>
            new(Tone.Bad, Shape.Cross, "Critical", "A service is down, or split-brain is possible."),
    };

    public static bool IsInProgress(CommandState state) => state switch
    {
        CommandState.Queued or CommandState.Running => true,
        CommandState.Succeeded or CommandState.Failed => false,
    };

    public static string TextOf(ActionSnapshot action) => action.Operation switch
    {
        OperationKind.Probe => $"probe {action.Resource} on {action.Node}",
        OperationKind.Start => $"start {action.Resource} on {action.Node}",
        OperationKind.Stop => $"stop {action.Resource} on {action.Node}",
        OperationKind.Announce => $"announce {action.Resource} from {action.Node}",
        OperationKind.Monitor => $"monitor {action.Resource} on {action.Node}",
        OperationKind.Cancel => $"stop monitoring {action.Resource} on {action.Node}",
        OperationKind.Fence => $"fence {action.Node}",
    };
}
