using System.Text.Json;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>The exit code of <c>ha-agent haproxy maint</c> and its siblings, with a real agent and HAProxy.</summary>
public sealed class ServerOverrideTests
{
    [Fact]
    public void Command_Succeeds_OnlyIfHaproxyHasTheState()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var folder = Directory.CreateDirectory(Path.Combine(node.Root, "lb")).FullName;
        var (config, document) = (Path.Combine(folder, "haproxy.cfg"), Path.Combine(node.Root, "cluster.json"));
        File.WriteAllText(config, $"""
            listen app
                bind {node.Root}/app.sock
                timeout client 1s
                timeout connect 1s
                timeout server 1s
                server a {node.Root}/a.sock
                server off {node.Root}/b.sock disabled

            """);
        File.WriteAllText(document, $$"""
            { "options": { "noQuorumPolicy": "ignore" },
              "resources": [{ "id": "lb", "type": "builtin:haproxy", "parameters": { "config": "{{config}}" } }] }
            """);
        Assert.Equal(ExitCode.Done, node.Ask("config", "set", document, "--expect", "1.0").Code);
        HaproxyServer Read() => JsonSerializer
            .Deserialize(node.Ask("haproxy", "--json").Output, HaJson.Default.HaproxyOverview)!
            .Live[0].Backends[0].Servers[0];

        Assert.Equal(ExitCode.Done, node.Ask("haproxy", "maint", "app/a", "--force").Code);
        Assert.Equal(HaproxyServerAdmin.Maintenance, Read().Admin);
        Assert.Equal(ExitCode.Done, node.Ask("haproxy", "ready", "app/a").Code);
        Assert.Equal(ExitCode.Done, node.Ask("haproxy", "weight", "app/a", "7").Code);
        Assert.Equal((HaproxyServerAdmin.Ready, 7), (Read().Admin, Read().Weight));
        Assert.Equal(ExitCode.Failed, node.Ask("haproxy", "ready", "app/off", "--timeout", "1").Code);
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }
}
