using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// <c>heartbeat:SCRIPT</c>: a program of resource.d or init.d, called as Heartbeat calls it
/// (<c>PATH ARGUMENTS… start|stop|status</c>, docs/reference/resource-reference.md).
/// </summary>
internal sealed class HeartbeatScript(ScriptEnvironment environment, ProgramRun programs) : IAgentClass
{
    public OperationResult Run(AgentCall call)
    {
        if (Locate(environment, call.Resource.Type) is not { } path)
            return Absent(environment, call.Resource.Type).ToResult();
        var verb = ScriptVerb.Of(call.Kind);
        var end = programs.Run(call, path, [.. call.Resource.Arguments, verb], environment.Variables, verb,
            apart: call.IsReadOnly);
        if (end.Failure is { } failure) return failure;
        if (call.IsReadOnly)
            return new(
                ReportsRunning(end.Response) ? OperationOutcome.Succeeded : OperationOutcome.NotRunning, end.Output);
        return end.Code == 0 ? OperationResult.Succeeded(end.Output) : OperationResult.Failed(end.Description);
    }

    /// <summary>
    /// Heartbeat's rule for the output of <c>status</c> (its shell patterns <c>*[Nn][Oo][Tt]\ *[Rr]unning*</c>, then
    /// <c>*[Rr]unning*|*OK*</c>); neither the exit code nor standard error counts.
    /// </summary>
    public static bool ReportsRunning(string output)
    {
        const string no = "not ";
        var negation = output.IndexOf(no, StringComparison.OrdinalIgnoreCase);
        if (negation >= 0 && NamesRunning(output.AsSpan(negation + no.Length))) return false;
        return NamesRunning(output) || output.Contains("OK", StringComparison.Ordinal);
    }

    private static bool NamesRunning(ReadOnlySpan<char> text) =>
        text.Contains("running", StringComparison.Ordinal) || text.Contains("Running", StringComparison.Ordinal);

    public static Diagnosis Absent(ScriptEnvironment environment, string name) => new(
        $"Cannot locate resource script {name}",
        $"install an executable file of that name in {string.Join(" or ", environment.ScriptDirectories)}");

    /// <summary>The first executable file of that name in the script directories; null when there is none.</summary>
    public static string? Locate(ScriptEnvironment environment, string name)
    {
        if (name.Length == 0 || name.Contains('/', StringComparison.Ordinal)) return null;
        return environment.ScriptDirectories
            .Select(directory => Path.Combine(directory, name))
            .FirstOrDefault(path => File.Exists(path) && Libc.Access(path, Libc.Executable) == 0);
    }
}
