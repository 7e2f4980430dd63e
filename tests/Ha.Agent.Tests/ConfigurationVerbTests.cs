using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>An operator changes the cluster configuration of a running agent.</summary>
public sealed class ConfigurationVerbTests
{
    [Fact]
    public void ConfigurationIsEdited_ErrorsAreShown_AndItHoldsAfterAYes()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        // The first time it writes a mistake, the second time what is right.
        var editor = Path.Combine(node.Root, "editor");
        File.WriteAllText(editor, """
            #!/bin/sh
            if grep -q '"batchLimit": "many"' "$1"; then sed -i 's/"batchLimit": "many"/"batchLimit": 7/' "$1"
            else sed -i 's/"options": {/"options": { "batchLimit": "many",/' "$1"; fi

            """);
        File.SetUnixFileMode(editor, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);

        var (code, output, error) = node.Answer(
            "y\ny\n", editor, "config", "edit", "--wait", "--reason", "fewer at once");
        Assert.True(code == 0, output + error);
        Assert.Contains("/options/batchLimit", output, StringComparison.Ordinal);
        Assert.Contains("\"batchLimit\": 7", node.Ask("config", "show").Output, StringComparison.Ordinal);
        Assert.Contains("fewer at once", node.Ask("config", "history").Output, StringComparison.Ordinal);

        Assert.Equal(0, node.Ask("undo", "--dry-run").Code);
        Assert.Contains("batchLimit", node.Ask("history").Output, StringComparison.Ordinal);
        Assert.Equal(0, node.Ask("undo", "2.0").Code);
        Assert.DoesNotContain("batchLimit", node.Ask("config", "show").Output, StringComparison.Ordinal);
        Assert.Equal(4, node.Ask("undo", "9.0").Code);

        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Theory]
    [InlineData("exit 1", 1, "")]
    [InlineData("rm \"$1\"", 0, "")]
    [InlineData("sed -i 's/\"options\": {/\"options\": { \"batchLimit\": 7,/' \"$1\"; exit 1", 1,
        "your edits are in")]
    public void EditorFails_NothingChanges_AndWhatWasWrittenIsKept(string body, int expected, string received)
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var editor = Path.Combine(node.Root, "editor");
        File.WriteAllText(editor, $"#!/bin/sh\n{body}\n");
        File.SetUnixFileMode(editor, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);

        var (code, output, error) = node.Answer("y\n", editor, "config", "edit");

        Assert.Equal(expected, code);
        Assert.Contains(received.Length > 0 ? received : "nothing was changed", output + error,
            StringComparison.Ordinal);
        Assert.StartsWith("1.0 ", node.Ask("config", "history").Output, StringComparison.Ordinal);
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void InterfaceThatThisNodeLacks_IsNamedByCheckAndSet()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var file = Path.Combine(node.Root, "new.json");
        File.WriteAllText(file, """
            {
              "options": { "noQuorumPolicy": "ignore" },
              "resources": [ { "id": "web", "type": "builtin:vip",
                "parameters": { "address": "192.0.2.9", "prefix": "24", "interface": "nosuch0" } } ]
            }
            """);

        var responses = new[]
        {
            node.Ask("config", "check", file), node.Ask("config", "set", file, "--expect", "1.0", "--wait"),
        };
        Assert.Equal([0, 1], responses.Select(static output => output.Code));
        Assert.All(responses, static output =>
            Assert.Contains("interface nosuch0", output.Output + output.Error, StringComparison.Ordinal));
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    [Fact]
    public void LineOfHaCfThatTheConfigurationReplaces_IsInStatus_UntilBothSayTheSame()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var (on, off) = (Path.Combine(node.Root, "on.json"), Path.Combine(node.Root, "off.json"));
        File.WriteAllText(on, "{ \"options\": { \"noQuorumPolicy\": \"ignore\", \"failback\": true } }");
        File.WriteAllText(off, "{ \"options\": { \"noQuorumPolicy\": \"ignore\", \"failback\": false } }");
        bool IsReported() => node.Ask("status", "--verbose").Output
            .Contains("ha.cf: auto_failback: ", StringComparison.Ordinal);

        Assert.Equal(0, node.Ask("config", "set", off, "--expect", "1.0", "--wait").Code);
        Wait.Until(IsReported, "status names it");
        Assert.Equal(0, LonelyNode.Terminate(agent));
        agent = node.Start();
        node.WaitUntilItAnswers(agent);
        Assert.True(IsReported());

        // The agent answers before it has joined, and rejects commands until then.
        Wait.Until(() => node.WaitUntilItAnswers(agent).View is not null, "the agent has joined again");
        Assert.Equal(0, node.Ask("config", "set", on, "--expect", "2.0", "--wait").Code);
        Wait.Until(() => !IsReported(), "status names it no longer");
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }
}
