using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Safety.Arbiter;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Validation;

internal sealed record CheckConfigOptions
{
    public string ConfigDirectory { get; init; } = BootstrapFiles.DefaultDirectory;

    /// <summary>Name of this node; null: from <c>nodeinfo</c>, else <c>uname -n</c>.</summary>
    public string? Node { get; init; }

    /// <summary>State directory with the cluster configuration; null: it is not checked.</summary>
    public string? StateDirectory { get; init; }

    public bool Json { get; init; }
}

/// <summary>The result of <c>check-config --json</c>.</summary>
/// <param name="Valid">Whether the daemon would start.</param>
internal sealed record CheckConfigReport(string Node, bool Valid, ImmutableArray<ConfigurationFinding> Findings);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    WriteIndented = true,
    Converters = [typeof(CamelCaseEnumConverter<FindingSeverity>)])]
[JsonSerializable(typeof(CheckConfigReport))]
internal sealed partial class CheckConfigJson : JsonSerializerContext;

/// <summary>The <c>check-config</c> command: reports all errors in the bootstrap files. Read-only.</summary>
internal static class CheckConfig
{
    /// <summary>The same exit code as Heartbeat's.</summary>
    public const int InvalidExitCode = 6;

    /// <param name="output">Findings, and the summary of a valid configuration.</param>
    /// <param name="errors">The summary of an invalid configuration.</param>
    /// <returns>Exit code: 0, or <see cref="InvalidExitCode"/>.</returns>
    public static int Run(CheckConfigOptions options, TextWriter output, TextWriter errors)
    {
        var reading = WithCluster(
            BootstrapFiles.Read(options.ConfigDirectory, options.Node),
            options.ConfigDirectory, options.StateDirectory);
        if (options.Json)
        {
            var report = new CheckConfigReport(reading.LocalNode, reading.Configuration is not null, reading.Findings);
            output.WriteLine(JsonSerializer.Serialize(report, CheckConfigJson.Default.CheckConfigReport));
        }
        else
        {
            WriteFindings(reading.Findings, output);
            if (reading.Configuration is { } valid) output.WriteLine(Summary(reading, valid));
        }

        if (reading.Configuration is not null) return 0;
        errors.WriteLine(FailureSummary(reading));
        return InvalidExitCode;
    }

    /// <summary>Adds the findings of the cluster configuration, which depend on the nodes of ha.cf.</summary>
    public static BootstrapReading WithCluster(
        BootstrapReading reading, string configDirectory, string? stateDirectory)
    {
        if (reading.Configuration is not { } bootstrap || stateDirectory is null) return reading;
        try
        {
            var start = ConfigurationFiles.Read(stateDirectory, bootstrap, TimeProvider.System);
            var resources = start.Active?.Groups.SelectMany(static group => group.Resources).ToList() ?? [];
            return reading with
            {
                Configuration = start.Active is null ? null : bootstrap,
                GroupCount = start.Active?.Groups.Length ?? 0,
                Findings =
                [
                    .. reading.Findings, .. start.Findings,
                    .. FindUnmonitored(reading.LocalNode, configDirectory, bootstrap, start),
                    .. FindInsecurePrograms(reading.LocalNode, configDirectory, bootstrap, start),
                    .. CheckArbiter(reading.LocalNode, stateDirectory, bootstrap, start),
                    .. new HostPitfalls().Find(start.Active),
                    .. MetaUnits.Findings(resources),
                    .. UnreadDirectory.Findings(resources),
                ],
            };
        }
        catch (StateException e)
        {
            return reading with
            {
                Findings = [.. reading.Findings, new(FindingSeverity.Warning, stateDirectory, 0, "", e.Message,
                    "run the check as a user who can read it")],
            };
        }
    }

    /// <summary>Programs of the cluster configuration that an agent would not run on this node.</summary>
    public static ImmutableArray<ConfigurationFinding> FindInsecurePrograms(
        string node, string configDirectory, string stateDirectory, BootstrapConfiguration bootstrap)
    {
        try
        {
            return [.. FindInsecurePrograms(node, configDirectory, bootstrap,
                ConfigurationFiles.Read(stateDirectory, bootstrap, TimeProvider.System))];
        }
        catch (StateException)
        {
            // The agent reports this at startup.
            return [];
        }
    }

    private static IEnumerable<ConfigurationFinding> FindInsecurePrograms(
        string node, string configDirectory, BootstrapConfiguration bootstrap, ConfigurationStart start) =>
        start.Active is not { } active ? []
            : ResourcePrograms.FindInsecure(ScriptEnvironment.Create(configDirectory, node, bootstrap.HaCf), active);

    // The agent starts without the arbiter, and reports the same finding.
    private static IEnumerable<ConfigurationFinding> CheckArbiter(
        string node, string stateDirectory, BootstrapConfiguration bootstrap, ConfigurationStart start) =>
        start.Active is not { } active ? []
            : new ArbiterCheck(new(node, "", bootstrap.HaCf.Nodes), ArbiterProgram.Own).Check(active.Safety, null)
                .Select(finding => new ConfigurationFinding(FindingSeverity.Warning,
                    ConfigurationFiles.DocumentPath(stateDirectory), 0, finding.Pointer, finding.Problem,
                    finding.Advice));

    // Scripts written for Heartbeat may lack a status action.
    private static IEnumerable<ConfigurationFinding> FindUnmonitored(
        string node, string configDirectory, BootstrapConfiguration bootstrap, ConfigurationStart start)
    {
        var environment = ScriptEnvironment.Create(configDirectory, node, bootstrap.HaCf);
        var resources = start.Active?.Groups.SelectMany(static group => group.Resources) ?? [];
        foreach (var resource in resources.DistinctBy(static definition => definition.FullType))
        {
            if (ResourceCheck.FindUnmonitored(environment, resource) is { } finding)
                yield return new(FindingSeverity.Warning, HeartbeatScript.Locate(environment, resource.Type)!, 0,
                    resource.Id, finding.Problem, finding.Advice);
        }
    }

    public static void WriteFindings(ImmutableArray<ConfigurationFinding> findings, TextWriter writer)
    {
        foreach (var finding in findings)
        {
            var severity = finding.Severity switch
            {
                FindingSeverity.Warning => "warning",
                FindingSeverity.Error => "error",
            };
            writer.WriteLine($"{severity}: {finding}");
        }
    }

    public static string FailureSummary(BootstrapReading reading)
    {
        var wrong = reading.Findings.Count(f => f.Severity == FindingSeverity.Error);
        return $"configuration of node {reading.LocalNode} is invalid: {Count(wrong, "error")}, "
            + Count(reading.Findings.Length - wrong, "warning");
    }

    private static string Summary(BootstrapReading reading, BootstrapConfiguration valid) =>
        $"configuration of node {reading.LocalNode} is valid: {Count(valid.HaCf.Nodes.Length, "node")}, "
        + $"{Count(valid.HaCf.Media.Length, "medium", "media")}, {Count(reading.GroupCount, "group")}, "
        + Count(reading.Findings.Length, "warning");

    private static string Count(int number, string one, string? many = null) =>
        $"{number} {(number == 1 ? one : many ?? one + "s")}";
}
