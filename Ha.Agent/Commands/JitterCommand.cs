using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent jitter</c>: heartbeat delays, and what they imply for the deadtime.</summary>
internal static class JitterCommand
{
    public static int Run(AgentPaths paths, bool json)
    {
        var report = ControlClient.Request(paths, new(ControlMethod.Jitter)).Jitter
            ?? throw new RequestFailedException("the agent's response has no measurements");
        if (json) Console.Out.WriteLine(JsonSerializer.Serialize(report, HaJson.Default.JitterReport));
        else Console.Out.Write(JitterText.Of(report));
        return ExitCode.Done;
    }
}
