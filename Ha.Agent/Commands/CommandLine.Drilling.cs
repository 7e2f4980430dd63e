using System.CommandLine;

namespace Ha.Agent.Commands;

internal static partial class CommandLine
{
    private static Command Drill()
    {
        var words = Enum.GetValues<DrillKind>()
            .ToDictionary(static kind => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString()));
        var kind = new Argument<string>("KIND") { Description = "Action to apply to the active node" };
        kind.AcceptOnlyFromAmong([.. words.Keys]);
        var group = new Option<string?>("--group")
        {
            Description = "Measure this group. Default: the first group with a virtual IP",
            HelpName = "GROUP",
        };
        var port = new Option<int?>("--port")
        {
            Description = "Connect to this TCP port. Default: HAProxy's plain HTTP port, else 80",
            HelpName = "N",
        };
        port.Validators.Add(static result =>
        {
            if (result.Tokens is [{ Value: var word }]
                && !(int.TryParse(word, out var number) && number is > 0 and < 65536))
                result.AddError("--port must be a number from 1 to 65535.");
        });
        var force = new Option<bool>("--force")
        {
            Description = "Proceed even if the node may be fenced or reset",
        };
        var command = Verb("drill", "Test a failover on the live cluster and measure client downtime",
            (paths, line) => DrillCommand.Run(paths, new DrillRequest
            {
                Kind = words[line.GetRequiredValue(kind)], Group = line.GetValue(group), Port = line.GetValue(port),
                Force = line.GetValue(force), Reason = line.GetValue(Reason),
            }, line.GetValue(AsJson)),
            group, port, force, Reason, AsJson);
        command.Arguments.Add(kind);
        return command;
    }
}
