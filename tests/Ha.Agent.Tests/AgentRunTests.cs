using System.Globalization;
using System.Net.Sockets;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary><c>ha-agent run</c> as a process of its own, on the loopback interface, with no group to serve.</summary>
public sealed class AgentRunTests
{
    [Fact]
    public void ConfigurationIsWrong_Exit6_EveryErrorIsNamed_AndNothingIsTouched()
    {
        using var node = new LonelyNode();
        File.WriteAllText(Path.Combine(node.ConfigDirectory, "ha.cf"), "keepalive soon\nfrobnicate yes\n");
        File.SetUnixFileMode(Path.Combine(node.ConfigDirectory, "authkeys"), (UnixFileMode)0b110_100_100);
        var agent = node.Start();
        var error = agent.StandardError.ReadToEnd();
        Assert.True(agent.WaitForExit(60_000), "the agent runs");

        Assert.Equal(6, agent.ExitCode);
        Assert.Contains("ha.cf:1: keepalive", error, StringComparison.Ordinal);
        Assert.Contains("ha.cf:2: frobnicate", error, StringComparison.Ordinal);
        Assert.Contains("authkeys", error, StringComparison.Ordinal);
        Assert.Equal(["etc"], Directory.GetFileSystemEntries(node.Root).Select(Path.GetFileName));
    }

    [Fact]
    public void SecondAgentWithTheSameDirectories_IsRefusedAndNamesTheFirst()
    {
        using var node = new LonelyNode();
        var first = node.Start();
        node.WaitUntilItAnswers(first);
        var second = node.Start();
        var error = second.StandardError.ReadToEnd();
        Assert.True(second.WaitForExit(60_000), "two agents run");

        Assert.Equal(1, second.ExitCode);
        Assert.Contains($"process {first.Id}", error, StringComparison.Ordinal);
        node.WaitUntilItAnswers(first);
        Assert.Equal(0, LonelyNode.Terminate(first));
    }

    [Fact]
    public void AgentIsKilledAndStartedAgain_ItReplacesTheSocketAndItsGenerationHasGrown()
    {
        using var node = new LonelyNode();
        var first = node.Start();
        node.WaitUntilItAnswers(first);
        first.Kill();
        first.WaitForExit();

        var before = File.ReadAllText(Path.Combine(node.StateDirectory, "generation"));
        var second = node.Start();
        var snapshot = node.WaitUntilItAnswers(second);

        Assert.True(snapshot.Generation > long.Parse(before.Trim(), CultureInfo.InvariantCulture));
        Assert.Equal(0, LonelyNode.Terminate(second));
        Assert.False(File.Exists(Path.Combine(node.RuntimeDirectory, ControlProtocol.SocketName)));
    }

    [Fact]
    public void Started_SystemdIsNotifiedWhenTheLoopRunsAndWhenItEnds()
    {
        using var node = new LonelyNode();
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        var path = Path.Combine(node.Root, "notify");
        systemd.Bind(new UnixDomainSocketEndPoint(path));
        systemd.ReceiveTimeout = 60_000;
        var agent = node.Start(("NOTIFY_SOCKET", path));
        var message = new byte[64];

        Assert.Equal("READY=1", System.Text.Encoding.ASCII.GetString(message, 0, systemd.Receive(message)));
        node.WaitUntilItAnswers(agent);
        Assert.Equal(0, LonelyNode.Terminate(agent));
        Assert.Equal("STOPPING=1", System.Text.Encoding.ASCII.GetString(message, 0, systemd.Receive(message)));
    }

    [Fact]
    public void AgentIsStoppedAndContinued_ItReportsItsOwnPause()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        LonelyNode.Signal(agent, "STOP");
        // The pause itself is what is tested: nothing in a stopped process can be waited for.
        Thread.Sleep(1500);
        LonelyNode.Signal(agent, "CONT");

        node.WaitForEvent(EventKind.LoopStalled);
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void ThreadsOfTheAgent_GoBeforeOrdinaryPrograms()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);

        var threads = Directory.GetDirectories($"/proc/{agent.Id}/task")
            .Select(thread => File.ReadAllText($"{thread}/stat").Split('(', ')'))
            .ToLookup(stat => stat[1], stat => stat[2].Split(' ')[17]);
        Assert.All(["journal", "log", "script 1", "check 1"], name => Assert.Equal(["-10"], threads[name]));
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void HookInTheConfigurationDirectory_IsCalled_AndItsOutcomeIsAnEvent()
    {
        using var node = new LonelyNode();
        var hook = Path.Combine(node.ConfigDirectory, "hooks.d/agentStarted/tell");
        Directory.CreateDirectory(Path.GetDirectoryName(hook)!);
        File.WriteAllText(hook, $"#!/bin/sh\necho $HA_CURHOST $1 > {node.Root}/told\n");
        File.SetUnixFileMode(hook, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);

        node.WaitForEvent(EventKind.HooksDone);
        Assert.Equal("one agentStarted\n", File.ReadAllText(Path.Combine(node.Root, "told")));
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void HangUp_IsLoggedWithWhatToDo_AndChangesNothing()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        LonelyNode.Signal(agent, "HUP");
        node.WaitForLog("SIGHUP: reloading requires systemd");
        node.WaitUntilItAnswers(agent);
        Assert.Equal(0, LonelyNode.Terminate(agent));
        node.WaitForLog("one has left the cluster");
    }

    [Fact]
    public void NeitherStateNorInterfaceIsThere_TheAgentServes_ReportsIt_AndGoesOnTrying()
    {
        using var node = new LonelyNode();
        node.WriteHaCf("bcast nosuch0", LoopbackPort.Free());
        File.WriteAllText(node.StateDirectory, "a file where a directory should be");
        var agent = node.Start();

        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.MediumFailed);
        node.WaitForEvent(EventKind.StorageFailed);
        File.Delete(node.StateDirectory);
        node.WaitForEvent(EventKind.StorageRecovered);
        Wait.Until(() => File.Exists(Path.Combine(node.StateDirectory, "generation")), "the generation is on disk");
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void ConfigurationIsChangedByVerbs_SurvivesARestart_AndADamagedFile()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var (shown, document, _) = node.Ask("config", "show");
        Assert.Equal(0, shown);
        var file = Path.Combine(node.Root, "new.json");
        File.WriteAllText(file, document.Replace(
            "\"options\": {", "\"options\": {\n    \"batchLimit\": 7,", StringComparison.Ordinal));
        Assert.Equal(0, node.Ask("config", "check", file).Code);
        Assert.Equal(0, node.Ask("config", "set", file, "--reason", "less at once", "--wait").Code);

        var history = node.Ask("config", "history").Output.TrimEnd().Split('\n');
        Assert.Equal(2, history.Length);
        Assert.Contains("less at once", history[0], StringComparison.Ordinal);
        Assert.Equal("/options/batchLimit: nothing -> 7\n", node.Ask("config", "diff", "1.0").Output);
        var late = node.Ask("config", "set", file);
        Assert.Equal(4, late.Code);
        Assert.Contains("versionConflict", late.Error, StringComparison.Ordinal);
        File.WriteAllText(file, """{"version":{"epoch":2,"update":0},"resources":[{"id":"a","type":"nonsense"}]}""");
        Assert.All(["check", "set"], verb =>
        {
            var (code, output, error) = node.Ask("config", verb, file);
            Assert.Equal(6, code);
            Assert.Contains("/resources/0/type: ", output + error, StringComparison.Ordinal);
        });
        File.WriteAllText(file,
            """{"version":{"epoch":2,"update":0},"resources":[{"id":"broken","type":"exec:/bin/false"}]}""");
        var broken = node.Ask("config", "set", file, "--wait");
        Assert.Equal(1, broken.Code);
        Assert.DoesNotContain("done", broken.Output, StringComparison.Ordinal);
        Assert.Contains("version 3.0 is active, but broken does not start", broken.Error, StringComparison.Ordinal);
        Assert.Equal(0, node.Ask("config", "rollback", "1.0", "--wait", "--force").Code);
        Assert.Equal(0, node.Ask("maintenance", "on", "--wait").Code);
        Assert.Equal(0, LonelyNode.Terminate(agent));

        agent = node.Start();
        var again = node.WaitUntilItAnswers(agent);
        Assert.Equal("4.0", again.ConfigurationVersion);
        Assert.True(again.Maintenance);
        Assert.Equal(0, LonelyNode.Terminate(agent));
        File.WriteAllText(Path.Combine(node.StateDirectory, "cluster.json"), "{\"version\":");
        agent = node.Start();
        Assert.Equal("4.0", node.WaitUntilItAnswers(agent).ConfigurationVersion);
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void DocumentWithoutWhatRuns_IsRefusedWithItsName_UnlessItIsForced()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var script = Path.Combine(node.Root, "shop");
        File.WriteAllText(script, $"""
            #!/bin/sh
            on={node.Root}/shop.on
            case "$1" in
            start) touch $on ;;
            stop) rm -f $on ;;
            monitor) [ -e $on ] || exit 7 ;;
            esac

            """);
        File.SetUnixFileMode(script, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        var file = Path.Combine(node.Root, "new.json");
        File.WriteAllText(file, $$"""{"resources":[{"id":"shop","type":"exec:{{script}}"}]}""");
        Assert.Equal(0, node.Ask("config", "set", file, "--expect", "1.0", "--wait").Code);
        Wait.Until(() => File.Exists(Path.Combine(node.Root, "shop.on")), "the shop runs");
        Wait.Until(() => node.Ask("resources").Output.Contains("one started", StringComparison.Ordinal), "it runs");

        File.WriteAllText(file, "{}");
        var refused = node.Ask("config", "set", file, "--expect", "2.0", "--wait");
        Assert.Equal(4, refused.Code);
        Assert.Matches(@"rejected \(serviceWouldStop\): .*: shop\.", refused.Error);
        Assert.Equal(4, node.Ask("config", "rollback", "1.0").Code);
        Assert.True(File.Exists(Path.Combine(node.Root, "shop.on")));

        Assert.Equal(0, node.Ask("config", "set", file, "--expect", "2.0", "--force", "--wait").Code);
        Wait.Until(() => !File.Exists(Path.Combine(node.Root, "shop.on")), "the shop stops");
        var status = node.Ask("status", "--verbose").Output;
        Assert.DoesNotContain("haresources", status.Split("Guarantee:")[0], StringComparison.Ordinal);
        Assert.Contains("ha-agent config rollback", status, StringComparison.Ordinal);
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void HealthCheckIsConfigured_TheAgentLooks_AndShowsWhatItFinds()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        Assert.Contains("No health checks are configured", node.Ask("checks").Output, StringComparison.Ordinal);
        var file = Path.Combine(node.Root, "new.json");
        var ready = Path.Combine(node.Root, "ready");
        File.WriteAllText(file, node.Ask("config", "show").Output.Replace("\"options\": {",
            "\"checks\": [ { \"id\": \"ready\", \"type\": \"file\", \"parameters\": { \"path\": \"" + ready + "\" }, "
                + "\"interval\": \"2s\", \"fall\": 1, \"rise\": 1 } ],\n  \"options\": {", StringComparison.Ordinal));
        Assert.Equal(0, node.Ask("config", "set", file, "--wait").Code);

        node.WaitForEvent(EventKind.CheckFailed);
        // An event is published before the snapshot that shows it.
        Wait.Until(() => node.Ask("checks").Output.Contains("\n  one  UNHEALTHY", StringComparison.Ordinal),
            "the check is shown as failed");
        File.WriteAllText(ready, "");
        node.WaitForEvent(EventKind.CheckRecovered);
        Wait.Until(
            () => node.Ask("checks", "--json").Output.Contains("\"state\":\"healthy\"", StringComparison.Ordinal),
            "the check is shown as healthy");
        Assert.Equal(0, node.Ask("config", "rollback", "1.0", "--wait", "--force").Code);
        Assert.Contains("No health checks are configured", node.Ask("checks").Output, StringComparison.Ordinal);
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }
}
