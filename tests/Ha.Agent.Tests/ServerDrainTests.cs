using System.Net.Sockets;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>The drain that all interfaces submit, with a real agent and HAProxy.</summary>
public sealed class ServerDrainTests
{
    private static readonly byte[] Request = [.. "GET / HTTP/1.1\r\nHost: app\r\nCookie: server=a\r\n\r\n"u8];

    [Theory]
    [InlineData("http")]
    [InlineData("tcp")]
    public void Drain_LetsTheOpenRequestFinish_MovesClientsWithACookie_AndEndsDisabled(string mode)
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        Configure(node, agent, mode);
        using var a = Listen(node, "a");
        using var b = Listen(node, "b");
        using var control = ControlClient.Connect(node.RuntimeDirectory);
        using var client = Send(node);
        using var request = a.Accept();
        CommandAnswer Submit(string server, HaproxyServerAdmin state) => control.Request(new(ControlMethod.Command)
        {
            Command = OperatorCommands.New(CommandKind.SetServer) with
            {
                Server = new() { Backend = "app", Server = server, State = state, Graceful = true },
            },
        }).Answer!;
        void Await(CommandAnswer answer, Func<CommandSnapshot, bool> condition) => Wait.Until(
            () => control.ReadSnapshot().Operations.Any(one => one.Id == answer.OperationId && condition(one)),
            () => string.Join("; ", control.ReadSnapshot().Operations), 50);
        HaproxyServer Read() => control.Request(new(ControlMethod.Haproxy)).Haproxy!.Value[0].Backends[0].Servers[0];

        var drain = Submit("a", HaproxyServerAdmin.Drain);
        Await(drain, one => one is { State: CommandState.Running, Steps: [_] }
            && Read().Admin != HaproxyServerAdmin.Ready);
        Assert.Equal(RejectionCode.ServiceWouldStop, Submit("b", HaproxyServerAdmin.Drain).Rejection?.Code);
        using var later = Send(node);
        Assert.True(b.Poll(TimeSpan.FromSeconds(50), SelectMode.SelectRead));

        request.Receive(new byte[1024]);
        request.Send("HTTP/1.1 204 No Content\r\n\r\n"u8);
        var response = new byte[12];
        client.Receive(response);
        Assert.Equal("HTTP/1.1 204"u8, response);
        client.Close();
        request.Close();
        Await(drain, static one => one.State == CommandState.Succeeded);
        Assert.Equal((HaproxyServerAdmin.Maintenance, 0), (Read().Admin, Read().Traffic.Sessions));

        Await(Submit("a", HaproxyServerAdmin.Ready), static one => one.State == CommandState.Succeeded);
        Assert.Equal(HaproxyServerAdmin.Ready, Read().Admin);
        Assert.Equal(0, LonelyNode.Terminate(agent));
    }

    private static void Configure(LonelyNode node, System.Diagnostics.Process agent, string mode)
    {
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var folder = Directory.CreateDirectory(Path.Combine(node.Root, "lb")).FullName;
        var (config, document) = (Path.Combine(folder, "haproxy.cfg"), Path.Combine(node.Root, "cluster.json"));
        File.WriteAllText(config, $"""
            listen app
                mode {mode}
                bind {node.Root}/app.sock
                balance first
                cookie server insert
                timeout client 5m
                timeout connect 5m
                timeout server 5m
                server a {node.Root}/a.sock cookie a
                server b {node.Root}/b.sock cookie b

            """);
        File.WriteAllText(document, $$"""
            { "options": { "noQuorumPolicy": "ignore" },
              "resources": [{ "id": "lb", "type": "builtin:haproxy", "parameters": { "config": "{{config}}" } }] }
            """);
        Assert.Equal(ExitCode.Done, node.Ask("config", "set", document, "--expect", "1.0").Code);
    }

    private static Socket Listen(LonelyNode node, string name)
    {
        var server = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        server.Bind(new UnixDomainSocketEndPoint($"{node.Root}/{name}.sock"));
        server.Listen();
        return server;
    }

    private static Socket Send(LonelyNode node)
    {
        var client = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        client.Connect(new UnixDomainSocketEndPoint($"{node.Root}/app.sock"));
        client.Send(Request);
        return client;
    }
}
