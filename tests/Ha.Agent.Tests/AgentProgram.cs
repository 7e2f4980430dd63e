using System.Diagnostics;

namespace Ha.Agent.Tests;

/// <summary>The native <c>ha-agent</c> under test.sh; otherwise the JIT build beside the tests.</summary>
internal static class AgentProgram
{
    public static string Path { get; } =
        System.IO.Path.Combine(Lab.Clusters.Programs.Native("ha-agent") ?? AppContext.BaseDirectory, "ha-agent");

    public static Process Start(string program, IEnumerable<string> arguments, string directory = "/")
    {
        Directory.CreateDirectory(directory);
        return Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = directory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
    }

    /// <summary>Runs it as an operator of this agent does, to its end.</summary>
    public static (int Code, string Output, string Error) Run(ControlFixture agent, params string[] arguments) =>
        RunIn(agent.RuntimeDirectory, [.. arguments, "--runtime-dir", agent.RuntimeDirectory]);

    public static (int Code, string Output, string Error) RunIn(string directory, string[] arguments) =>
        Execute(Path, arguments, directory);

    public static (int Code, string Output, string Error) Execute(
        string program, string[] arguments, string directory = "/tmp")
    {
        using var process = Start(program, arguments, directory: directory);
        var error = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        Assert.True(process.WaitForExit(60_000), $"{program} hangs");
        return (process.ExitCode, output, error.Result);
    }
}
