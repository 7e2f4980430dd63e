using System.Text.Json;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests;

/// <summary><c>ha-agent simulate</c> as an operator runs it, against a control socket that the test holds.</summary>
public sealed class SimulateTests
{
    [Fact]
    public async Task FailNode_TheServiceMovesToTheOther_AndTheReasonIsShown()
    {
        await using var agent = new ControlFixture();
        var (code, output, error) = AgentProgram.Run(agent, "simulate", "--fail-node", "s1");

        Assert.True(code == 0, error);
        Assert.Matches(@"^What if s1 .*\nState on s1 at", output);
        Assert.DoesNotMatch("clone|coordinator", output);
        Assert.Matches("s1 -> s2; SERVICE .*the plan", output);
        Assert.Matches("s1: .*not.*: ", output);
        Assert.Contains("1: start haproxy on s2 after 0", output, StringComparison.Ordinal);
        Assert.Contains("haproxy: on s2", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AssumptionsAreCombined_AndPrintedAsJson()
    {
        await using var agent = new ControlFixture();
        var (code, output, error) = AgentProgram.Run(agent, "simulate", "--json", "--fail-resource", "haproxy@s1",
            "--fail-resource", "haproxy", "--fail-resource", "haproxy", "--standby", "s2");

        Assert.True(code == 0, error);
        using var json = JsonDocument.Parse(output);
        Assert.Equal(4, json.RootElement.GetProperty("suppositions").GetArrayLength());
        var group = json.RootElement.GetProperty("groups")[0];
        Assert.Equal("lost", group.GetProperty("service").GetString());
        Assert.Equal(0, json.RootElement.GetProperty("endState").GetProperty("haproxy").GetArrayLength());
        Assert.True(json.RootElement.GetProperty("settles").GetBoolean());
    }

    [Fact]
    public async Task StateIsSaved_AndSimulatedWithoutAnAgent_WithScores()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "state.json");
        await using (var agent = new ControlFixture())
        {
            var (saved, output, error) = AgentProgram.Run(agent, "simulate", "--save-state", file);
            Assert.True(saved == 0, error);
            Assert.Matches("^(?!What if).+\nState on s1 ", output);
        }

        var (code, text, why) = AgentProgram.RunIn(
            "/tmp", ["simulate", "--state", file, "--standby", "s1", "--scores"]);
        Assert.True(code == 0, why);
        Assert.Contains($"From {file}: state on", text, StringComparison.Ordinal);
        Assert.Contains("haproxy: on s2", text, StringComparison.Ordinal);
        Assert.Matches("haproxy on s1: .*: .*in standby", text);
    }

    [Fact]
    public async Task ConfigurationIsRefused_Exit6WithEveryError()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "new.json");
        File.WriteAllText(file, """{"version": 5, "resources": [{"id": "a", "type": "no:such"}], "colour": "red"}""");
        await using var agent = new ControlFixture();
        var (code, output, error) = AgentProgram.Run(agent, "simulate", "--config", file);

        Assert.Equal(6, code);
        Assert.Empty(output);
        Assert.Contains("/version", error, StringComparison.Ordinal);
        Assert.Contains("/colour", error, StringComparison.Ordinal);
        Assert.Contains("nothing was simulated", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ConfigurationOfTheSavedStateChanged_TheResourceIsRestartedOrMoved()
    {
        using var folder = new TemporaryFolder();
        var state = Path.Combine(folder.Path, "state.json");
        var file = Path.Combine(folder.Path, "new.json");
        await using var agent = new ControlFixture();
        Assert.Equal(0, AgentProgram.Run(agent, "simulate", "--save-state", state).Code);
        using var saved = JsonDocument.Parse(File.ReadAllText(state));
        File.WriteAllText(file, saved.RootElement.GetProperty("configuration").GetRawText()
            .Replace("\"node\":\"s1\"", "\"node\":\"s2\"", StringComparison.Ordinal));

        var (code, output, error) = AgentProgram.Run(agent, "simulate", "--config", file);

        Assert.True(code == 0, error);
        Assert.StartsWith($"What if {file} is the configuration?", output, StringComparison.Ordinal);
        Assert.Contains("s1 -> s2", output, StringComparison.Ordinal);
        Assert.Matches("s2: chosen: .*preferred", output);
    }

    [Theory]
    [InlineData("node s9", "--fail-node", "s9")]
    [InlineData("s2 is not in standby", "--online", "s2")]
    [InlineData(" on s2: ", "--fail-resource", "haproxy@s2")]
    [InlineData("resource nginx", "--fail-resource", "nginx")]
    [InlineData("cannot be combined", "--cib", "/tmp/none.xml", "--standby", "s1")]
    [InlineData("witness", "--fail-witness")]
    [InlineData("link", "--fail-link", "--fail-node", "s2")]
    public async Task InvalidScenario_Exit2AndTheReason(string reason, params string[] arguments)
    {
        await using var agent = new ControlFixture();
        var (code, output, error) = AgentProgram.Run(agent, ["simulate", .. arguments]);

        Assert.Equal(2, code);
        Assert.Empty(output);
        Assert.Contains(reason, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NoNodeDecides_Exit1()
    {
        await using var agent = new ControlFixture();
        agent.Publish(ExampleCluster.Snapshot() with { View = null });
        var (code, _, error) = AgentProgram.Run(agent, "simulate", "--fail-node", "s1");

        Assert.Equal(1, code);
        Assert.Contains("ha-agent status", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("[1, 2]")]
    [InlineData("{\"node\": \"s1\"}")]
    public void StateFileIsNoState_Exit1(string content)
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "state.json");
        File.WriteAllText(file, content);
        var (code, _, error) = AgentProgram.RunIn("/tmp", ["simulate", "--state", file]);

        Assert.Equal(1, code);
        Assert.Contains("was not written by --save-state", error, StringComparison.Ordinal);
    }
}
