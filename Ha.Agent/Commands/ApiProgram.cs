using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.LocalInstall;

namespace Ha.Agent.Commands;

/// <summary>
/// Runs a command of <c>ha-api</c> that has no REST operation: only root may use it, also while the service is stopped.
/// </summary>
internal static class ApiProgram
{
    public static int Run(AgentPaths paths, params string[] words)
    {
        var program = CommandService.FindProgram("ha-api")
            ?? throw new CommandException("this command needs ha-api, which is not installed here", ExitCode.Failed);
        // With the package, ha-api knows its own state directory. Otherwise it shares the agent's.
        string[] state =
            paths.StateDirectory == AgentPaths.DefaultStateDirectory ? [] : ["--state-dir", paths.StateDirectory];
        using var api = Process.Start(program, [.. words, "--runtime-dir", paths.RuntimeDirectory, .. state]);
        api.WaitForExit();
        // Its code for an unconfirmed change is the agent's for "not running".
        return api.ExitCode == ExitCode.NotRunning ? ExitCode.Failed : api.ExitCode;
    }
}
