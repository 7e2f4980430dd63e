using System.Diagnostics;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests;

/// <summary>The heap limit of a real agent process.</summary>
public sealed class MemoryCeilingTests : IDisposable
{
    private const string Limit = "DOTNET_GCHeapHardLimit";

    private readonly LonelyNode node = new();
    private Process? planted;

    public void Dispose()
    {
        planted?.Kill();
        planted?.WaitForExit();
        planted?.Dispose();
        node.Dispose();
    }

    [Fact]
    public void DefaultLimit_Is512MiB()
    {
        node.WaitUntilItAnswers(node.Start());

        Assert.Equal("512", LoggedLimit());
    }

    [Fact]
    public void LimitFromTheEnvironment_AppliesToTheAgent_AndIsNotPassedToItsPrograms()
    {
        var (script, seen) = (Path.Combine(node.Root, "program"), Path.Combine(node.Root, "environment"));
        File.WriteAllText(script, $"#!/bin/sh\nenv >{seen}.new; mv {seen}.new {seen}; exec sleep 60\n");
        File.SetUnixFileMode(script, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        File.AppendAllText(Path.Combine(node.ConfigDirectory, "ha.cf"), $"respawn root {script}\n");
        var agent = node.Start((Limit, "40000000"));
        node.WaitUntilItAnswers(agent);
        Wait.Until(() => File.Exists(seen), "the program runs", 60);

        Assert.Equal("1024", LoggedLimit());
        Assert.DoesNotContain(Limit, File.ReadAllText(seen), StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, LonelyNode.Terminate(agent));
    }

    [Theory]
    [InlineData("doubling")]
    [InlineData("doubling, no room for imports")]
    [InlineData("small objects")]
    public void RunawayThatCatchesItsErrors_EndsTheAgentWithARestartableStatus(string kind)
    {
        var agent = Plant(kind);

        Assert.True(agent.WaitForExit(60_000), "the agent still runs");
        Assert.Equal(ExitCode.Failed, agent.ExitCode);
        Assert.Contains(Limit, agent.StandardError.ReadToEnd(), StringComparison.Ordinal);
    }

    [Fact]
    public void RefusedThread_DoesNotEndTheAgent()
    {
        var agent = Plant("refused thread", limit: "0x20000000");

        Assert.Equal("caught", agent.StandardOutput.ReadLine());
        Assert.Equal(ExitCode.Done, LonelyNode.Terminate(agent));
    }

    private string LoggedLimit()
    {
        const string label = "Heap limit: ";
        node.WaitForLog(label);
        return File.ReadAllText(Path.Combine(node.Root, "ha-log")).Split(label)[1].Split(' ')[0];
    }

    // Native code loads no startup hook, so this is always the JIT build.
    private Process Plant(string kind, string limit = "0x4000000")
    {
        planted = Process.Start(new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "ha-agent"),
        [
            "run", "--node", "one", "--config-dir", node.ConfigDirectory, "--state-dir", node.StateDirectory,
            "--runtime-dir", node.RuntimeDirectory,
        ])
        {
            RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
            UseShellExecute = false,
            Environment = { [Limit] = limit, ["DOTNET_STARTUP_HOOKS"] = typeof(LonelyNode).Assembly.Location },
        })!;
        node.WaitUntilItAnswers(planted);
        planted.StandardInput.WriteLine(kind);
        return planted;
    }
}
