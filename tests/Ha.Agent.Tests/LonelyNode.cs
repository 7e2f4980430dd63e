using System.Diagnostics;
using Ha.Agent.Node.Control;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>A node on the loopback interface with directories of its own, which hears only itself.</summary>
internal sealed class LonelyNode : IDisposable
{
    private readonly List<Process> started = [];
    private readonly string nodeName;

    public LonelyNode(string nodeName = "one")
    {
        this.nodeName = nodeName;
        Directory.CreateDirectory(ConfigDirectory);
        WriteHaCf("ucast lo 127.0.0.1", LoopbackPort.Free());
        var keys = Path.Combine(ConfigDirectory, "authkeys");
        File.WriteAllText(keys, "auth 1\n1 sha256 a-key-for-tests-only\n");
        File.SetUnixFileMode(keys, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        File.WriteAllText(Path.Combine(ConfigDirectory, "haresources"), "");
    }

    public string Root { get; } = Directory.CreateTempSubdirectory("hl-agent-").FullName;

    public string ConfigDirectory => Path.Combine(Root, "etc");

    public string StateDirectory => Path.Combine(Root, "state");

    public string RuntimeDirectory => Path.Combine(Root, "run");

    public static void Signal(Process process, string name)
    {
        using var kill = Process.Start("kill", [$"-{name}", $"{process.Id}"]);
        kill.WaitForExit();
        Assert.Equal(0, kill.ExitCode);
    }

    public static int Terminate(Process agent)
    {
        Signal(agent, "TERM");
        Assert.True(agent.WaitForExit(60_000), "the agent does not end on SIGTERM");
        return agent.ExitCode;
    }

    public void WriteHaCf(string medium, int port) => File.WriteAllText(Path.Combine(ConfigDirectory, "ha.cf"),
        $"keepalive 100ms\ndeadtime 800ms\nwarntime 400ms\ninitdead 1\nudpport {port}\n{medium}\n" +
        $"auto_failback on\nnode one\nnode two\nlogfile {Root}/ha-log\n");

    public Process Start(params (string Name, string Value)[] environment)
    {
        var start = new ProcessStartInfo(AgentProgram.Path,
        [
            "run", "--node", nodeName, "--config-dir", ConfigDirectory, "--state-dir", StateDirectory,
            "--runtime-dir", RuntimeDirectory,
        ])
        {
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        foreach (var (name, value) in environment) start.Environment[name] = value;
        var process = Process.Start(start)!;
        started.Add(process);
        return process;
    }

    /// <summary>Starts the ha-api that this build has compiled, for the commands that need it.</summary>
    public void StartApi()
    {
        var binaries = new DirectoryInfo(AppContext.BaseDirectory);
        started.Add(Process.Start(new ProcessStartInfo("dotnet",
        [
            Path.Combine(binaries.Parent!.Parent!.FullName, "Ha.Api", binaries.Name, "ha-api.dll"),
            "--urls", "https://127.0.0.1:0", "--state-dir", StateDirectory, "--runtime-dir", RuntimeDirectory,
        ])
        {
            UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true,
        })!);
        Wait.Until(() => Ask("user", "list").Code == 0, "ha-api answers");
    }

    /// <summary>Runs a verb against this node's agent.</summary>
    public (int Code, string Output, string Error) Ask(params string[] arguments)
    {
        using var process = AgentProgram.Start(AgentProgram.Path,
        [
            .. arguments, "--node", nodeName, "--config-dir", ConfigDirectory, "--state-dir", StateDirectory,
            "--runtime-dir", RuntimeDirectory,
        ]);
        var error = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        Assert.True(process.WaitForExit(60_000), "the verb hangs");
        return (process.ExitCode, output, error.Result);
    }

    /// <summary>Runs a verb that asks, with an editor of its own.</summary>
    public (int Code, string Output, string Error) Answer(string responses, string editor, params string[] arguments)
    {
        var start = new ProcessStartInfo(AgentProgram.Path,
        [
            .. arguments, "--node", nodeName, "--config-dir", ConfigDirectory, "--state-dir", StateDirectory,
            "--runtime-dir", RuntimeDirectory,
        ])
        {
            RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
            UseShellExecute = false,
        };
        start.Environment["VISUAL"] = editor;
        start.Environment["TMPDIR"] = Root;
        using var process = Process.Start(start)!;
        process.StandardInput.Write(responses);
        process.StandardInput.Close();
        var error = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        Assert.True(process.WaitForExit(60_000), "the verb hangs");
        return (process.ExitCode, output, error.Result);
    }

    public ClusterSnapshot WaitUntilItAnswers(Process agent)
    {
        ClusterSnapshot? response = null;
        Wait.Until(() => (response = AskForSnapshot(agent)) is not null, "the agent answers");
        return response!;
    }

    private ClusterSnapshot? AskForSnapshot(Process agent)
    {
        if (agent.HasExited) Assert.Fail(agent.StandardError.ReadToEnd());
        try
        {
            using var client = ControlClient.Connect(RuntimeDirectory);
            return client.ReadSnapshot();
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            return null;
        }
    }

    public void WaitForLog(string text) => Wait.Until(
        () => File.Exists(Path.Combine(Root, "ha-log"))
            && File.ReadAllText(Path.Combine(Root, "ha-log")).Contains(text, StringComparison.Ordinal),
        $"logged: {text}");

    public void WaitForEvent(EventKind kind)
    {
        using var client = ControlClient.Connect(RuntimeDirectory);
        client.Request(new ControlRequest { Id = 0, Method = ControlMethod.Subscribe, After = 0 });
        var clock = Stopwatch.StartNew();
        while (client.Next(TimeSpan.FromSeconds(15)) is not EntryPush(var entry) || entry.Event.Kind != kind)
            Assert.True(clock.Elapsed < TimeSpan.FromMinutes(4), $"no event {kind}");
    }

    public void Dispose()
    {
        foreach (var process in started)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        Directory.Delete(Root, recursive: true);
    }
}
