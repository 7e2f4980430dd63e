using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Agents;

/// <summary><c>lsb:SCRIPT</c>: an init.d script with the exit codes of the Linux Standard Base.</summary>
internal sealed class LsbScript(ScriptEnvironment environment, ProgramRun programs) : IAgentClass
{
    public OperationResult Run(AgentCall call)
    {
        var name = call.Resource.Type;
        if (Locate(environment, name) is not { } path)
            return Absent(environment, name).ToResult();
        var verb = ScriptVerb.Of(call.Kind);
        var end = programs.Run(call, path, [.. call.Resource.Arguments, verb], environment.Variables, verb);
        if (end.Failure is { } failure) return failure;
        if (call.IsReadOnly) return InterpretStatus(end);
        // For the other actions, codes 2 to 7 mean the same as in OCF.
        return OcfExitCode.Interpret(call, end);
    }

    public static Diagnosis Absent(ScriptEnvironment environment, string name) => new(
        $"There is no executable init script {Path.Combine(environment.InitDirectory, name)}",
        $"install the service, or use systemd:{name}");

    public static string? Locate(ScriptEnvironment environment, string name)
    {
        if (name.Length == 0 || name.Contains('/', StringComparison.Ordinal)) return null;
        var path = Path.Combine(environment.InitDirectory, name);
        return File.Exists(path) && Libc.Access(path, Libc.Executable) == 0 ? path : null;
    }

    private static OperationResult InterpretStatus(ProgramEnd end) => end.Code switch
    {
        0 => OperationResult.Succeeded(end.Output),
        1 => new(OperationOutcome.NotRunning, Remark("not running, but its PID file exists", end)),
        2 => new(OperationOutcome.NotRunning, Remark("not running, but its lock file exists", end)),
        3 => new(OperationOutcome.NotRunning, end.Output),
        _ => OperationResult.Failed(end.Description),
    };

    private static string Remark(string remark, ProgramEnd end) =>
        ProgramEnd.WithOutput($"{end.Command} exited with {end.Code}: {remark}", end.Output);
}
