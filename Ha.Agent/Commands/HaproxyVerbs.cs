using System.CommandLine;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class HaproxyVerbs
{
    private const string Configured = "configured";

    private static readonly Option<string?> HaproxyResource =
        Valued("--resource", "ID", "Select a builtin:haproxy resource; required if there are several");

    private static readonly Option<bool> Force =
        Flag("--force", "Proceed even if no other server of the backend is up");

    public static Command Build() => Verb(
        "haproxy", "Show HAProxy's frontends, backends, servers and per-node configuration",
        static (paths, line) => HaproxyCommand.Show(paths, line.GetValue(HaproxyResource), line.GetValue(AsJson)),
        HaproxyResource, AsJson,
        SetServer("drain", "Stop new traffic to a server; keep its sessions", HaproxyServerAdmin.Drain, For, Force),
        SetServer("maint", "Disable a server and its health checks", HaproxyServerAdmin.Maintenance, For, Force),
        SetServer("ready", "Return a server to service", HaproxyServerAdmin.Ready),
        Weight(),
        Verb("reload", "Reload HAProxy on this node without dropping connections",
            static (paths, line) => HaproxyCommand.Reload(paths, line.GetValue(HaproxyResource)), HaproxyResource));

    private static Command SetServer(
        string name, string description, HaproxyServerAdmin state, params Symbol[] symbols)
    {
        var server = Server();
        return Override(name, description, (command, line) => command with
        {
            Server = Change(line, server) with { State = state }, Force = line.GetValue(Force),
        }, [HaproxyResource, .. symbols, server]);
    }

    private static Command Weight()
    {
        var server = Server();
        var weight = Required("WEIGHT", $"0 to {ServerIntent.MaxWeight}, or 'configured' to use haproxy.cfg");
        weight.Validators.Add(static result =>
        {
            if (result.Tokens is [var token] && token.Value != Configured && WeightOf(token.Value) is null)
                result.AddError($"WEIGHT must be a number from 0 to {ServerIntent.MaxWeight}, or '{Configured}'.");
        });
        return Override("weight", "Set a server's weight",
            (command, line) => command with
            {
                Server = Change(line, server) with
                {
                    Weight = WeightOf(line.GetRequiredValue(weight)),
                    ConfiguredWeight = line.GetRequiredValue(weight) == Configured,
                },
                Force = line.GetValue(Force),
            }, HaproxyResource, For, Force, server, weight);
    }

    private static Command Override(string name, string description,
        Func<OperatorCommand, ParseResult, OperatorCommand> fill, params Symbol[] symbols) =>
        Verb(name, description, (paths, line) =>
        {
            var blank = OperatorCommands.New(CommandKind.SetServer) with { Reason = line.GetValue(Reason) ?? "" };
            return OperatorCommands.Run(paths, fill(blank, line), Limit(line));
        }, [.. symbols, Reason, NoWait, Wait, WaitTimeout]);

    private static Argument<string> Server()
    {
        var server = Required("BACKEND/SERVER", "Service or backend, and server, as shown by 'ha-agent haproxy'");
        server.Validators.Add(static result =>
        {
            if (result.Tokens is [var token] && token.Value.Split('/') is not [{ Length: > 0 }, { Length: > 0 }])
                result.AddError($"'{token.Value}' is not a server name: use BACKEND/SERVER, for example app/web1.");
        });
        return server;
    }

    private static ServerChange Change(ParseResult line, Argument<string> server)
    {
        var names = line.GetRequiredValue(server).Split('/');
        return new ServerChange
        {
            Resource = line.GetValue(HaproxyResource), Backend = names[0], Server = names[1],
            Until = DateTimeOffset.UtcNow + line.GetValue(For),
        };
    }

    private static int? WeightOf(string text) =>
        Unsigned.TryParse(text, out int weight)
            && weight <= ServerIntent.MaxWeight ? weight : null;
}
