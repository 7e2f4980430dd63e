using System.Diagnostics;
using System.Text.Json;
using Ha.Agent.Commands;
using Ha.Agent.Node.Logging;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Tests;

/// <summary>The built program as an operator runs it, against a control socket that the test holds.</summary>
public sealed class CommandLineTests
{
    [Fact]
    public async Task VerboseStatus_ShowsServiceAndHolder_ThenNodesWithLinks_ThenTheLastWarnings()
    {
        await using var agent = new ControlFixture(eventCount: 3);
        var (code, output, _) = AgentProgram.Run(agent, "status", "--verbose");

        Assert.Equal(0, code);
        // On a busy machine the answer is old when it is printed, and says so in between.
        int[] places = [.. new[] { "Cluster linux-ha as seen by s1", "VIP 192.168.1.100/24  ACTIVE on s1",
            "Node s2  ONLINE, last seen" }.Select(words => output.IndexOf(words, StringComparison.Ordinal))];
        Assert.Equal(places.Order(), places);
        Assert.True(places[0] > 0);
        Assert.Contains("link ucast eth0 192.168.1.203  up", output, StringComparison.Ordinal);
        Assert.Contains("md5 is weak", output, StringComparison.Ordinal);
    }

    [Fact]
    public void VerboseStatus_BeginsWithTheClusterHealth()
    {
        var cluster = ExampleCluster.Snapshot();
        var verdict = VerdictRules.Of(cluster, cluster.TakenAt);
        var text = StatusText.Of(cluster, [], cluster.TakenAt);

        Assert.StartsWith(verdict.Sentence + "\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task VerboseStatus_OmitsWarningsThatHaveEnded()
    {
        static ClusterEvent Warning(int number, string node, EventKind kind, string subject) =>
            ExampleCluster.Entry(number, EventSeverity.Warning).Event with
            {
                Node = node, Kind = kind, Subject = subject,
            };
        static ClusterEvent Certificate(int number, string node, string file, bool isRenewed)
        {
            var report = FindingHistory.Event("haproxy", file, Message.None, ends: isRenewed);
            return Warning(number, node, report.Kind, report.Subject) with
            {
                Severity = report.Severity, Data = report.Data!,
            };
        }

        await using var agent = new ControlFixture();
        agent.Add(
            Certificate(1, "s1", "renewed.pem", isRenewed: false),
            Certificate(2, "s2", "renewed.pem", isRenewed: false),
            Certificate(3, "s1", "expiring.pem", isRenewed: false),
            Warning(4, "s1", EventKind.NodeDead, "s2"), Warning(5, "s1", EventKind.AuthorityDecided, "s1"),
            Certificate(6, "s1", "renewed.pem", isRenewed: true), Certificate(7, "s2", "renewed.pem", isRenewed: true));

        var (_, output, _) = AgentProgram.Run(agent, "status", "--verbose");

        Assert.Equal([3],
            Enumerable.Range(1, 7).Where(number => output.Contains($"sentence {number}", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task PrefixThatTheNetworkDecides_IsNotMadeUp()
    {
        await using var agent = new ControlFixture();
        var cluster = ExampleCluster.Snapshot();
        var group = cluster.Groups[0];
        agent.Publish(cluster with
        {
            Groups =
            [
                group with
                {
                    Resources = [group.Resources[0] with { Vip = new VipSnapshot("192.168.1.100", 0, null, null) }],
                },
            ],
        });

        var output = AgentProgram.Run(agent, "status", "--verbose").Output;
        Assert.Contains("VIP 192.168.1.100  ACTIVE", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task StatusAsJson_IsTheSnapshotItself()
    {
        await using var agent = new ControlFixture();
        var (code, output, _) = AgentProgram.Run(agent, "status", "--json");

        Assert.Equal(0, code);
        Assert.Equal("s1", JsonSerializer.Deserialize(output, HaJson.Default.ClusterSnapshot)!.Node);
    }

    [Fact]
    public async Task Events_PrintsTheNewestOnesOldestFirst_AcrossPages()
    {
        await using var agent = new ControlFixture(eventCount: 1500);
        var (code, output, _) = AgentProgram.Run(agent, "events", "--limit", "1200");

        Assert.Equal(0, code);
        var lines = output.TrimEnd().Split('\n');
        Assert.Equal(1200, lines.Length);
        Assert.EndsWith("sentence 301", lines[0], StringComparison.Ordinal);
        Assert.EndsWith("sentence 1500", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task EventsFollowed_RoutineOnesAreOmitted_AndRepeatsAreFolded()
    {
        await using var agent = new ControlFixture(eventCount: 1);
        var repeat = ExampleCluster.Entry(1).Event;
        using var process = Start(agent, "events", "--follow");
        Assert.EndsWith("sentence 1", await Line(process), StringComparison.Ordinal);

        agent.Add(repeat, repeat with { Kind = EventKind.HooksDone }, repeat, repeat with { Sentence = "other" });
        Assert.Contains("sentence 1 (2 times, ", await Line(process), StringComparison.Ordinal);
        Assert.EndsWith("other", await Line(process), StringComparison.Ordinal);

        // The last repeat appears although no other event follows it.
        agent.Add(repeat with { Sentence = "other" });
        Assert.EndsWith("other", await Line(process), StringComparison.Ordinal);
        process.Kill();
        await process.WaitForExitAsync();
    }

    [Fact]
    public async Task EventsFollowed_NewOnesAppearAsTheyCome()
    {
        await using var agent = new ControlFixture(eventCount: 2);
        using var process = Start(agent, "events", "--follow", "--json");
        Assert.Contains("sentence 1", await Line(process), StringComparison.Ordinal);
        Assert.Contains("sentence 2", await Line(process), StringComparison.Ordinal);
        agent.Add(1);
        Assert.Contains("sentence 3", await Line(process), StringComparison.Ordinal);
        process.Kill();
        await process.WaitForExitAsync();
    }

    [Theory]
    [InlineData("stauts", "did you mean 'status'?")]
    [InlineData("status --jsn", "did you mean '--json'?")]
    [InlineData("switchover --forse", "did you mean '--force'?")]
    [InlineData("witness remove --forse", "did you mean '--force'?")]
    public async Task WordIsMistyped_TheOneThatWasMeantIsNamed(string typed, string response)
    {
        await using var agent = new ControlFixture();
        var (code, _, error) = AgentProgram.Run(agent, typed.Split(' '));

        Assert.Equal(2, code);
        Assert.Contains(response, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status")]
    [InlineData("standby")]
    [InlineData("incidents")]
    [InlineData("events", "--follow")]
    [InlineData("switchover", "--reason", "--a value may look like an option")]
    public void NoAgentRuns_Exit3(params string[] arguments)
    {
        var (code, _, error) = AgentProgram.RunIn("/tmp", [.. arguments, "--runtime-dir", "/tmp/hl-agent-nobody"]);

        Assert.Equal(3, code);
        Assert.Contains("cannot connect", error, StringComparison.Ordinal);
        Assert.Contains("systemctl start ha-agent", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData]
    [InlineData("explode")]
    [InlineData("status", "--yaml")]
    [InlineData("standby", "s1", "s2")]
    [InlineData("standby", "--kind", "half")]
    [InlineData("move", "web")]
    [InlineData("maintenance")]
    [InlineData("maintenance", "perhaps")]
    [InlineData("config", "diff")]
    [InlineData("config", "rollback")]
    [InlineData("events", "--limit", "many")]
    [InlineData("events", "--limit", "-1")]
    [InlineData("online", "--wait", "--timeout", "0")]
    public void WrongUsage_Exit2AndAHint(params string[] arguments)
    {
        var (code, output, error) = AgentProgram.RunIn("/tmp", arguments);

        Assert.Equal(2, code);
        Assert.Empty(output);
        Assert.Contains("--help", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--limit", "events", "--limit", "many")]
    [InlineData("'ha-agent config diff --help'", "config", "diff")]
    public void WrongUsage_NamesTheRemedy(string expected, params string[] arguments)
    {
        var error = AgentProgram.RunIn("/tmp", arguments).Error;

        Assert.Contains(expected, error, StringComparison.Ordinal);
        Assert.DoesNotContain("System.", error, StringComparison.Ordinal);
    }

    [Fact]
    public void SocketThatIsNotThere_IsCalledThat() => Assert.Contains(
        "(the socket does not exist)",
        AgentProgram.RunIn("/tmp", ["status", "--runtime-dir", "/tmp/hl-agent-nobody"]).Error,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("UNREACHABLE")]
    [InlineData("FENCED")]
    [InlineData("ONE-WAY")]
    [InlineData("DOWN")]
    [InlineData("CRITICAL")]
    public void States_AreColoredAtATerminal(string state) => Assert.Equal(
        $"Node s1  \e[1;32mONLINE\e[0m\nNode s2  \e[1;31m{state}\e[0m, never seen",
        TerminalText.Coloured($"Node s1  ONLINE\nNode s2  {state}, never seen"));

    [Fact]
    public void LongLines_AreBrokenBetweenWords_AsWideAsTheTerminalIs()
    {
        var text = "Node s1\n  " + string.Join(' ', Enumerable.Repeat("word", 60)) + "\n";

        var lines = TerminalText.Fit(text, 80).Split('\n');

        Assert.All(lines, line => Assert.InRange(line.Length, 0, 80));
        Assert.Equal(60, lines.Sum(line => line.Split("word").Length - 1));
        Assert.StartsWith("      word", lines[2], StringComparison.Ordinal);
        Assert.Equal(text, TerminalText.Fit(text, null));
    }

    [Theory]
    [InlineData("run")]
    [InlineData("status")]
    [InlineData("incidents")]
    [InlineData("nodes")]
    [InlineData("resources")]
    [InlineData("events")]
    [InlineData("standby")]
    [InlineData("online")]
    [InlineData("takeover")]
    [InlineData("move")]
    [InlineData("cleanup")]
    [InlineData("maintenance")]
    [InlineData("config")]
    [InlineData("config", "set")]
    [InlineData("check-config")]
    [InlineData("simulate")]
    [InlineData("version")]
    public void HelpOfEachVerb_IsPrinted(params string[] verb)
    {
        var (code, output, _) = AgentProgram.RunIn("/tmp", [.. verb, "--help"]);

        Assert.Equal(0, code);
        Assert.Contains("--runtime-dir", output, StringComparison.Ordinal);
    }

    private static Process Start(ControlFixture agent, params string[] arguments) =>
        AgentProgram.Start(AgentProgram.Path, [.. arguments, "--runtime-dir", agent.RuntimeDirectory]);

    private static async Task<string> Line(Process process) =>
        await process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(60)) ?? "";
}
