namespace Ha.Core.Model;

/// <summary>An error or warning about the parameters of a resource.</summary>
/// <param name="Severity">An error means that the resource cannot work.</param>
/// <param name="Parameter">Empty if the finding concerns the whole resource.</param>
/// <param name="Problem">Without a final period.</param>
/// <param name="Advice">The remedy, without a final period.</param>
public sealed record ParameterFinding(FindingSeverity Severity, string Parameter, string Problem, string Advice)
{
    public override string ToString() =>
        Parameter.Length > 0 ? $"{Parameter}: {Problem}; {Advice}" : $"{Problem}; {Advice}";
}

/// <summary>Validates the parameters and timeouts of a resource against its agent's metadata.</summary>
public static class AgentParameterCheck
{
    /// <summary>The largest edit distance at which a name counts as a typo.</summary>
    private const int MaxDifferences = 2;

    /// <summary>Parameters that all of Debian's OCF agents inherit from the shared shell functions.</summary>
    private static readonly ImmutableArray<string> Everywhere =
        ["trace_ra", "trace_file", "trace_dir", "OCF_CHECK_LEVEL"];

    private static readonly ImmutableArray<string> Booleans =
        ["yes", "no", "true", "false", "1", "0", "on", "off", "y", "n", "t", "f"];

    /// <returns>Findings for the given parameters, sorted by name, then those for missing ones.</returns>
    public static ImmutableArray<ParameterFinding> Check(
        AgentMetaData agent, ImmutableSortedDictionary<string, string> parameters)
    {
        ArgumentNullException.ThrowIfNull(agent);
        ArgumentNullException.ThrowIfNull(parameters);
        var findings = ImmutableArray.CreateBuilder<ParameterFinding>();
        foreach (var (name, value) in parameters)
        {
            if (Everywhere.Contains(name)) continue;
            if (agent.Find(name) is not { } known) findings.Add(Unknown(agent, name));
            else if (Value(known, value) is { } wrong) findings.Add(wrong);
        }

        foreach (var missing in agent.Parameters)
        {
            if (!missing.IsRequired || missing.Default is { Length: > 0 }) continue;
            if (parameters.ContainsKey(missing.Name)) continue;
            findings.Add(new(FindingSeverity.Error, missing.Name, "is required but not set",
                missing.ShortDescription.Length > 0 ? $"set it: {missing.ShortDescription}" : "set it"));
        }

        return findings.ToImmutable();
    }

    /// <summary>Finds timeouts below the agent's recommendation, which cause failures under load.</summary>
    public static ImmutableArray<ParameterFinding> CheckTimes(AgentMetaData agent, ResourceDefinition resource)
    {
        ArgumentNullException.ThrowIfNull(agent);
        ArgumentNullException.ThrowIfNull(resource);
        var findings = ImmutableArray.CreateBuilder<ParameterFinding>();
        Compare("start", resource.StartTimeout);
        Compare("stop", resource.StopTimeout);
        foreach (var monitor in resource.Monitors) Compare("monitor", monitor.Timeout, monitor.Depth);
        return findings.ToImmutable();

        void Compare(string action, TimeSpan timeout, int depth = 0)
        {
            if (agent.AdvisedTimeout(action, depth) is not { } advised || timeout >= advised) return;
            findings.Add(new(FindingSeverity.Warning, "",
                $"the {action} timeout is {Seconds(timeout)}, but the agent recommends at least {Seconds(advised)}",
                $"set it to {Seconds(advised)} or more"));
        }
    }

    private static string Seconds(TimeSpan time) =>
        string.Create(CultureInfo.InvariantCulture, $"{time.TotalMilliseconds / 1000:0.###} s");

    private static ParameterFinding Unknown(AgentMetaData agent, string name)
    {
        if (name.StartsWith("CRM_meta_", StringComparison.Ordinal) || name.Contains('=', StringComparison.Ordinal))
        {
            return new(FindingSeverity.Error, name, "is not a valid parameter name",
                "remove it; the cluster sets all CRM_meta_ parameters");
        }

        var near = agent.Parameters.Select(static p => p.Name)
            .Where(known => EditDistance(known, name) <= MaxDifferences)
            .OrderBy(known => EditDistance(known, name)).ThenBy(static known => known, StringComparer.Ordinal)
            .FirstOrDefault();
        var advice = near is not null ? $"did you mean {near}?"
            : agent.Parameters.IsEmpty ? "remove it: the agent has no parameters"
            : $"remove it, or use one of {string.Join(", ", agent.Parameters.Select(static p => p.Name))}";
        return new(FindingSeverity.Error, name, $"agent {agent.Name} has no such parameter", advice);
    }

    private static ParameterFinding? Value(AgentParameter parameter, string value)
    {
        if (value.Contains('\0'))
            return new(FindingSeverity.Error, parameter.Name, "its value contains a NUL character", "remove it");
        var advice = parameter.Kind switch
        {
            AgentParameterKind.Integer when !IsNumber(value) => "use an integer",
            AgentParameterKind.Boolean when !Booleans.Contains(value.ToLowerInvariant()) => "use true or false",
            AgentParameterKind.Choice when !parameter.Choices.Contains(value) =>
                $"use one of {string.Join(", ", parameter.Choices)}",
            AgentParameterKind.Integer or AgentParameterKind.Boolean or AgentParameterKind.Choice => null,
            AgentParameterKind.Text or AgentParameterKind.Duration or AgentParameterKind.Percentage => null,
        };
        // Only a warning: agents often accept more than they declare, so validate-all decides.
        if (advice is not null)
        {
            return new(FindingSeverity.Warning, parameter.Name,
                $"'{FileFindings.Printable(value)}' is not a valid value", advice);
        }

        return parameter.IsDeprecated
            ? new(FindingSeverity.Warning, parameter.Name, "is deprecated", $"see: {parameter.ShortDescription}")
            : null;
    }

    private static bool IsNumber(string value) =>
        long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _);

    /// <summary>Case-insensitive Levenshtein distance.</summary>
    private static int EditDistance(string left, string right)
    {
        const int farApart = int.MaxValue;
        const int longestName = 64;
        if (Math.Abs(left.Length - right.Length) > MaxDifferences || left.Length > longestName) return farApart;
        var above = Enumerable.Range(0, right.Length + 1).ToArray();
        for (var i = 0; i < left.Length; i++)
        {
            var row = new int[right.Length + 1];
            row[0] = i + 1;
            for (var j = 0; j < right.Length; j++)
            {
                var change = char.ToLowerInvariant(left[i]) == char.ToLowerInvariant(right[j]) ? 0 : 1;
                row[j + 1] = Math.Min(Math.Min(row[j], above[j + 1]) + 1, above[j] + change);
            }

            above = row;
        }

        return above[right.Length];
    }
}
