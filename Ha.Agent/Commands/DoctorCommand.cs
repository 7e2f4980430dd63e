using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent doctor</c>. It asks ha-api, which knows the users and receivers.</summary>
internal static class DoctorCommand
{
    private const string Acknowledgements = "doctor/acknowledgements";

    public static Command Build()
    {
        var ids = new Argument<string[]>("ID") { Description = "Finding, as 'ha-agent doctor' lists it" };
        var warnings = Flag("--warnings", "Acknowledge all present configuration warnings");
        var id = Required("ID", "Acknowledged finding");
        return Verb("doctor", "List what the cluster lacks for production; exit with 1 if a finding is open",
            static (paths, line) => Show(Read(paths), line.GetValue(AsJson)), AsJson,
            Verb("acknowledge", "Declare findings or configuration warnings intended",
                (paths, line) => Acknowledge(paths, line, line.GetValue(ids) ?? [], line.GetValue(warnings)),
                warnings, Reason, WaitTimeout, ids),
            Verb("withdraw", "Withdraw an acknowledgement", (paths, line) =>
                Change(paths, line, "DELETE", $"{Acknowledgements}/{Uri.EscapeDataString(line.GetRequiredValue(id))}"),
                WaitTimeout, id));
    }

    public static string Describe(DoctorReport report)
    {
        var byState = report.Findings.ToLookup(static finding => finding.State);
        var open = byState[FindingState.Open].Count();
        var text = new StringBuilder().AppendLine(open switch
            {
                0 => "No finding is open.",
                1 => "1 finding is open.",
                _ => $"{open} findings are open.",
            })
            .AppendSection("Open", byState[FindingState.Open].SelectMany(WithCommand))
            .AppendSection("Unknown", byState[FindingState.Unknown].Select(static finding => finding.Text))
            .AppendSection("Acknowledged", byState[FindingState.Acknowledged].Select(static finding =>
                $"{finding.Id}: {finding.Text}{(finding.Reason is { } reason ? $" ({reason})" : "")}"))
            .AppendSection("Done", byState[FindingState.Done].Select(static finding => finding.Text));
        if (open > 0)
            text.AppendLine().AppendLine("If a finding is intended: ha-agent doctor acknowledge ID --reason TEXT");
        return text.ToString();
    }

    private static DoctorReport Read(AgentPaths paths) =>
        new LocalApi(paths).Get("doctor", HaJson.Default.DoctorReport);

    private static int Show(DoctorReport report, bool asJson)
    {
        if (asJson) Console.Out.WriteLine(JsonSerializer.Serialize(report, HaJson.Default.DoctorReport));
        else TerminalText.Write(Describe(report));
        return report.Findings.Any(static finding => finding.State == FindingState.Open)
            ? ExitCode.Failed : ExitCode.Done;
    }

    private static IEnumerable<string> WithCommand(DoctorFinding finding)
    {
        yield return $"{finding.Id}: {finding.Text}";
        if (finding.Command is { } command) yield return $"  {finding.Node}# {command}";
    }

    private static int Acknowledge(AgentPaths paths, ParseResult line, string[] named, bool allWarnings)
    {
        if (named.Length == 0 && !allWarnings) throw UsageError("name a finding, or pass --warnings");
        ImmutableArray<string> ids =
        [
            .. named,
            .. from finding in allWarnings ? Read(paths).Findings : []
            where finding is { Kind: DoctorCheck.Warning, State: FindingState.Open }
            select finding.Id,
        ];
        if (ids.IsEmpty)
        {
            Console.Out.WriteLine("Nothing was changed: no configuration warning is open");
            return ExitCode.Done;
        }

        return Change(paths, line, "POST", Acknowledgements, JsonSerializer.Serialize(
            new() { Ids = ids, Reason = line.GetValue(Reason) }, HaJson.Default.AcknowledgeFindingsRequest));
    }

    private static int Change(AgentPaths paths, ParseResult line, string method, string path, string? body = null)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var (newest, now) = (ReportCommands.Newest(agent), DateTimeOffset.UtcNow);
        if (new LocalApi(paths).Send(method, path, body) is { Length: > 0 } response)
        {
            var operation = JsonSerializer.Deserialize(response, HaJson.Default.CommandSnapshot)!;
            return new FollowedOperation(operation.Id, newest, now) { HasEffects = false }
                .Run(agent, TimeSpan.FromSeconds(line.GetValue(WaitTimeout)));
        }

        Console.Out.WriteLine("Nothing was changed: that is already acknowledged");
        return ExitCode.Done;
    }
}
