using Ha.Agent.Linux.Programs;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// <c>exec:PATH</c>: a custom executable, called with the configured arguments and <c>start</c>, <c>stop</c> or
/// <c>monitor</c>. Parameters and exit codes follow OCF.
/// </summary>
internal sealed class ExecProgram(ScriptEnvironment environment, ProgramRun programs) : IAgentClass
{
    public OperationResult Run(AgentCall call)
    {
        var path = call.Resource.Type;
        var verb = ScriptVerb.Of(call.Kind, "monitor");
        var end = programs.Run(
            call, path, [.. call.Resource.Arguments, verb], OcfAgent.Variables(environment, call, verb), verb);
        return end.Failure ?? OcfExitCode.Interpret(call, end);
    }
}
