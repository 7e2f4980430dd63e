using System.Text.Json.Nodes;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.Pacemaker;
using Ha.Core.Policy;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent simulate --cib FILE</c>: what the policy engine would do with a Pacemaker CIB, as JSON
/// (docs/internals/policy-engine.md).
/// </summary>
internal static class SimulateCib
{
    public static int Run(string file, DateTimeOffset now, TextWriter output, TextWriter errors)
    {
        if (ImportCib.ReadFile(file, errors) is not { } text) return ExitCode.Failed;
        var reading = CibReader.Read(text, now);
        foreach (var finding in reading.Findings)
            errors.WriteLine($"ha-agent: {file}: {finding.Where} {finding.Message}");
        if (reading.Model is null) return ExitCode.Failed;
        output.WriteLine(Describe(ClusterPlanner.Plan(reading.Model)));
        return ExitCode.Done;
    }

    private static JsonObject Describe(ClusterPlan plan) => new()
    {
        ["actions"] = plan.Steps.Where(step => step.Operation is not null).ToJsonArray(step => new JsonObject
        {
            ["resource"] = step.Resource, ["operation"] = step.Operation, ["node"] = step.Node,
            ["intervalMs"] = step.IntervalMs,
        }),
        ["fencing"] = plan.Steps.Where(step => step.Kind is ActionKind.Fence or ActionKind.Unfence).ToJsonArray(step =>
            new JsonObject { ["node"] = step.Node, ["action"] = step.Kind == ActionKind.Fence ? "reboot" : "on" }),
        ["reloads"] = plan.Steps.Where(step => step.Kind == ActionKind.Reload)
            .ToJsonArray(step => new JsonObject { ["resource"] = step.Resource, ["node"] = step.Node }),
        ["placement"] = plan.EndState.ToJsonObject(place => place.Resource, place => place.Nodes.ToJsonArray()),
        ["reasons"] = plan.Placements.ToJsonArray(placement => new JsonObject
        {
            ["resource"] = placement.Group, ["node"] = placement.Node, ["why"] = placement.Reason,
            ["candidates"] = placement.Candidates.ToJsonObject(candidate => candidate.Node,
                candidate => $"{candidate.Score}: {string.Join("; ", candidate.Reasons)}"),
        }),
        ["remarks"] = plan.Remarks.ToJsonArray(),
    };
}
