using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Agents;

/// <summary>Interprets the exit codes of the OCF resource agent API 1.1.</summary>
internal static class OcfExitCode
{
    private const int NotRunning = 7;
    private const string ReasonMark = "ocf-exit-reason:";

    /// <param name="logged">The last error that it logged, if any.</param>
    public static OperationResult Interpret(AgentCall call, ProgramEnd end, string? logged = null)
    {
        var output = Reason(end.Output) ?? logged ?? end.Output;
        return end.Code switch
        {
            0 => OperationResult.Succeeded(end.Output),
            // "Not running" is the goal of a stop.
            NotRunning when call.IsReadOnly => new(OperationOutcome.NotRunning, output),
            NotRunning when call.Kind == OperationKind.Stop => OperationResult.Succeeded(Describe(end, output)),
            8 when call.IsReadOnly => OperationResult.Succeeded(Describe(end, output)),
            var code when IsDegraded(code) => OperationResult.Succeeded(Describe(end, output)),
            _ => new(Outcome(end.Code), Describe(end, output)),
        };
    }

    public static bool IsDegraded(int code) => code is 190 or 191;

    private static OperationOutcome Outcome(int code) => code switch
    {
        2 => OperationOutcome.InvalidParameters,
        3 => OperationOutcome.NotImplemented,
        4 => OperationOutcome.NotPermitted,
        5 => OperationOutcome.NotInstalled,
        6 => OperationOutcome.NotConfigured,
        _ => OperationOutcome.Failed,
    };

    private static string Describe(ProgramEnd end, string output)
    {
        var code = end.Code.ToString(CultureInfo.InvariantCulture);
        return ProgramEnd.WithOutput($"{end.Command} exited with {code} ({Meaning(end.Code)})", output);
    }

    private static string Meaning(int code) => code switch
    {
        1 => "failed",
        2 => "invalid parameters for this node",
        3 => "not implemented",
        4 => "insufficient privileges",
        5 => "a dependency is not installed on this node",
        6 => "invalid parameters for every node",
        NotRunning => "not running",
        8 => "promoted",
        9 => "failed while promoted",
        190 => "degraded",
        191 => "promoted and degraded",
        _ => "not an OCF exit code",
    };

    /// <summary>The last reason that the agent marked as such; null if there is none.</summary>
    private static string? Reason(string output)
    {
        var begin = output.LastIndexOf(ReasonMark, StringComparison.Ordinal);
        if (begin < 0) return null;
        var reason = output[(begin + ReasonMark.Length)..];
        var end = reason.IndexOf('\n', StringComparison.Ordinal);
        return (end < 0 ? reason : reason[..end]).Trim();
    }
}
