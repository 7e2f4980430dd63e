namespace Ha.Core.Driver;

internal static class OperationText
{
    private const int MaxDetailLength = 400;

    public static bool IsFailure(OperationKind kind, OperationOutcome outcome) => kind switch
    {
        OperationKind.Probe => outcome is not (OperationOutcome.Succeeded or OperationOutcome.NotRunning),
        // An agent that is not installed cannot have started anything.
        OperationKind.Stop => outcome
            is not (OperationOutcome.Succeeded or OperationOutcome.NotRunning or OperationOutcome.NotInstalled),
        OperationKind.Start or OperationKind.Announce or OperationKind.Monitor or OperationKind.Cancel
            or OperationKind.Fence => outcome != OperationOutcome.Succeeded,
    };

    /// <summary>Truncates a text to the length that fits into every report.</summary>
    public static string Shorten(string text) =>
        text.Length <= MaxDetailLength ? text : string.Concat(text.AsSpan(0, MaxDetailLength), " ...");

    /// <summary>The output of an operation as one line of limited length.</summary>
    public static string OutputOf(OperationCompleted done) => OneLine.Of(Shorten(done.Output.Trim()));

    /// <summary>The failure as a clause, for <see cref="ResourceReport.Detail"/>.</summary>
    public static string Describe(OperationKind kind, string resource, OperationCompleted done) =>
        ResourceMessages.ResourceFailureDetail(kind, resource, done.Outcome, done.Duration, OutputOf(done)).Text;
}
