using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>How the last operations on this node's resources ended.</summary>
internal static class ResultsCommand
{
    private const string Indent = "    ";

    /// <param name="resource">Shows only this resource, with its output; null for the last result of each.</param>
    public static int Run(AgentPaths paths, string? resource, bool json)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var results = agent.Request(new(ControlMethod.Results) { Resource = resource })
            .Results ?? throw new RequestFailedException("the agent's response has no results");
        if (results.IsEmpty && resource is not null && !IsConfigured(agent, resource))
        {
            Console.Error.WriteLine(
                $"ha-agent: there is no resource {resource}; 'ha-agent resources' lists the resources");
            return ExitCode.Usage;
        }

        Console.Out.Write(json ? JsonSerializer.Serialize(results, HaJson.Default.ImmutableArrayResourceResults) + "\n"
            : results.IsEmpty ? "No operation has finished on this node since the agent started\n"
            : resource is null ? Table(results) : Timeline(results[0]));
        return ExitCode.Done;
    }

    private static bool IsConfigured(ControlClient agent, string resource) => agent.ReadSnapshot().Groups
        .SelectMany(static group => group.Resources).Any(other => other.Id == resource);

    private static string Table(ImmutableArray<ResourceResults> results)
    {
        var text = new StringBuilder();
        var width = results.Max(static other => other.Resource.Length);
        foreach (var one in results)
            text.AppendLine($"{one.Resource.PadRight(width)}  {Line(one.Results[0])}");
        return text.ToString();
    }

    private static string Timeline(ResourceResults known)
    {
        var text = new StringBuilder().AppendLine($"{known.Resource} on {known.Node}, newest first");
        foreach (var result in known.Results)
        {
            text.AppendLine(Line(result));
            if (result.Reason.Length > 0) text.AppendLine(Indent + Indented(result.Reason));
            if (result.Output.Length > 0) text.AppendLine($"{Indent}output: {Indented(result.Output)}");
        }

        return text.ToString();
    }

    private static string Line(ResourceResult result)
    {
        var every = result.IntervalMs > 0
            ? $" every {ValueText.Duration(TimeSpan.FromMilliseconds(result.IntervalMs))}" : "";
        var code = result.ExitCode is { } exit
            ? string.Create(CultureInfo.InvariantCulture, $", exit code {exit}") : "";
        var took = ValueText.Duration(TimeSpan.FromMilliseconds(result.DurationMs));
        return $"{ValueText.LocalTime(result.At)}  {ValueText.Of(result.Operation)}{every}: "
            + $"{ValueText.Of(result.Outcome)} "
            + $"in {took}{code}";
    }

    private static string Indented(string text) => text.Replace("\n", "\n" + Indent, StringComparison.Ordinal);
}
