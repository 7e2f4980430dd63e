using Ha.Agent.Linux.Programs;
using Ha.Agent.Safety.Arbiter;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Resources.Agents;

internal delegate IEnumerable<DocumentFinding> ServicesCheck(
    ConfigurationDocument document, ConfigurationDocument? earlier, ImmutableArray<StagedFiles>? files);

/// <summary>
/// Validates a proposed configuration on this node, checking new and changed resources against their agents' meta-data.
/// A missing agent is only a warning because other nodes may have it.
/// </summary>
/// <param name="present">The active configuration; with null, every resource is new.</param>
internal sealed class DocumentCheck(
    ClusterFacts facts, ResourceCheck check, FenceDeviceCheck devices, Func<ConfigurationDocument?> present)
{
    /// <summary>Bounds the wait for unresponsive agents.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(3);

    private volatile string lastValidated = "";

    /// <summary>This node, whose health checks are inspected; null: all health checks are.</summary>
    public string? Node { get; init; }

    public ArbiterCheck? Arbiter { get; init; }

    /// <summary>Checks the services of a configuration that follows another against this node.</summary>
    public ServicesCheck? Services { get; set; }

    /// <summary>Validates a parsed configuration within a few seconds.</summary>
    public Task<ImmutableArray<DocumentFinding>> FindAsync(
        ConfigurationDocument document, ImmutableArray<StagedFiles>? files = null)
    {
        lastValidated = ContentOf(document);
        return FindAsync(document, present(), files);
    }

    /// <summary>
    /// Finds what this node lacks for a configuration submitted elsewhere. Empty if this node has already validated it.
    /// Certificates do not count: they are managed files, which may arrive after the configuration.
    /// </summary>
    public async Task<ImmutableArray<DocumentFinding>> FindMissingAsync(
        ConfigurationDocument adopted, ConfigurationDocument? before) =>
        ContentOf(adopted) == lastValidated ? [] : (await FindAsync(adopted, before))
            .RemoveAll(static finding => finding.Pointer.Contains("/certificates/", StringComparison.Ordinal));

    /// <summary>Checks all resources, changed or not, for a validation on another node.</summary>
    public Task<ImmutableArray<DocumentFinding>> FindAllAsync(ConfigurationDocument document) =>
        FindAsync(document, known: null);

    private IEnumerable<DocumentFinding> FindInChecks(ActiveConfiguration active, ActiveConfiguration? before)
    {
        var known = (before is null ? [] : ConfiguredCommand.In(before, Node))
            .Select(static entry => (entry.Id, entry.Command.Tokens[0], entry.Command.User)).ToHashSet();
        foreach (var (id, pointer, command) in ConfiguredCommand.In(active, Node))
        {
            if (!known.Contains((id, command.Tokens[0], command.User)) && command.FindProblem() is { } found)
                yield return new(FindingSeverity.Warning, pointer, $"{id}: {found.Problem}", found.Advice);
        }
    }

    private static string ContentOf(ConfigurationDocument document) =>
        ConfigurationText.Hash(document with { Version = ConfigurationVersion.None });

    private async Task<ImmutableArray<DocumentFinding>> FindAsync(
        ConfigurationDocument document, ConfigurationDocument? known, ImmutableArray<StagedFiles>? files = null)
    {
        var validation = Task.Run(() => Find(document, known, files));
        // An abandoned check ends by itself: each agent has a timeout, and its meta-data is cached.
        await Task.WhenAny(validation.WaitAsync(Limit));
        if (validation.IsCompleted) return await validation;
        return
        [
            new(FindingSeverity.Warning, "", "some parameters were not validated: the resource agents did not return "
                + $"their meta-data within {Limit.TotalSeconds} s", "run ha-agent config check FILE"),
            .. devices.CheckSafety(document, known),
        ];
    }

    /// <summary>Validates without a time limit.</summary>
    public ImmutableArray<DocumentFinding> Find(ConfigurationDocument document) => Find(document, present());

    private ImmutableArray<DocumentFinding> Find(
        ConfigurationDocument document, ConfigurationDocument? known, ImmutableArray<StagedFiles>? files = null)
    {
        var active = DocumentCompiler.Compile(document, facts.Nodes);
        var before = known is not null ? DocumentCompiler.Compile(known, facts.Nodes) : null;
        var findings = ImmutableArray.CreateBuilder<DocumentFinding>();
        findings.AddRange(FindInChecks(active, before));
        for (var i = 0; i < document.Resources.Length; i++)
        {
            if (active.Find(document.Resources[i].Id) is not { } resource
                || before?.Find(resource.Id)?.Digest == resource.Digest) continue;
            foreach (var (severity, parameter, problem, advice) in check.Check(resource))
            {
                // A finding without a parameter means that the agent is not installed.
                findings.Add(new(parameter.Length == 0 ? FindingSeverity.Warning : severity,
                    parameter.Length == 0 ? $"/resources/{i}" : $"/resources/{i}/parameters/{parameter}",
                    $"{resource.Id}: {problem}", advice));
            }
        }

        findings.AddRange(devices.Check(document, known));
        if (Services is not null) findings.AddRange(Services(document, known, files));
        if (Arbiter is not null) findings.AddRange(Arbiter.Check(active.Safety, before?.Safety));
        return findings.ToImmutable();
    }
}
