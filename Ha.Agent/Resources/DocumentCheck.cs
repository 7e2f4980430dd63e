using Ha.Agent.Arbiter;
using Ha.Agent.Fencing;
using Ha.Agent.Health;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Agent.Resources;

/// <summary>
/// What this node can say about a cluster configuration that is to take the place of the present one: resources that
/// are new or changed are held against what their agents say about themselves. What is not installed here may be
/// elsewhere, so that is a warning.
/// </summary>
/// <param name="facts">The cluster it is for.</param>
/// <param name="check">Looks at one resource.</param>
/// <param name="devices">Looks at fence devices.</param>
/// <param name="present">The configuration that holds; null: none, so every resource is new.</param>
internal sealed class DocumentCheck(
    ClusterFacts facts, ResourceCheck check, FenceDeviceCheck devices, Func<ConfigurationDocument?> present)
{
    /// <summary>Nobody waits longer for agents that do not answer.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(3);

    private volatile string lastAsked = "";

    /// <summary>This node, whose health checks are inspected; null: all health checks are.</summary>
    public string? Node { get; init; }

    /// <summary>Looks at the arbiter; null: nobody does.</summary>
    public ArbiterCheck? Arbiter { get; init; }

    /// <summary>Checks the services of a configuration that follows another against this node.</summary>
    public Func<ConfigurationDocument, ConfigurationDocument?, IEnumerable<DocumentFinding>>? Services { get; set; }

    /// <summary>Finds what is wrong with a document that was read, within a few seconds.</summary>
    public Task<ImmutableArray<DocumentFinding>> FindAsync(ConfigurationDocument document)
    {
        lastAsked = ContentOf(document);
        return FindAsync(document, present());
    }

    /// <summary>
    /// What this node lacks for a configuration that another one was given. Nothing where this one was asked about it.
    /// </summary>
    /// <param name="adopted">The configuration that holds now.</param>
    /// <param name="before">The one before.</param>
    public async Task<ImmutableArray<DocumentFinding>> FindLacksAsync(
        ConfigurationDocument adopted, ConfigurationDocument? before) =>
        ContentOf(adopted) == lastAsked ? [] : await FindAsync(adopted, before);

    /// <summary>What this node lacks for a configuration that another one only asks about, new or not.</summary>
    public Task<ImmutableArray<DocumentFinding>> FindAllAsync(ConfigurationDocument document) =>
        FindAsync(document, known: null);

    private IEnumerable<DocumentFinding> FindInChecks(ActiveConfiguration active, ActiveConfiguration? before)
    {
        foreach (var (index, exec) in active.Checks.Index())
        {
            if (exec.Kind != CheckKind.Exec || (Node is not null && !exec.IsFor(Node))
                || before?.Checks.Any(known => known.Id == exec.Id && known.Digest == exec.Digest) == true
                || CheckProgram.FindProblem(exec.Target) is not { } found) continue;
            yield return new(FindingSeverity.Warning, $"/checks/{index}/parameters/{CheckParameters.Path}",
                $"{exec.Id}: {found.Problem}", found.Advice);
        }
    }

    private static string ContentOf(ConfigurationDocument document) =>
        ConfigurationText.Hash(document with { Version = ConfigurationVersion.None });

    private async Task<ImmutableArray<DocumentFinding>> FindAsync(
        ConfigurationDocument document, ConfigurationDocument? known)
    {
        var looking = Task.Run(() => Find(document, known));
        // What goes on then ends by itself: each agent has a limit, and what it has said is known the next time.
        if (await Task.WhenAny(looking, Task.Delay(Limit)) == looking) return await looking;
        return
        [
            new(FindingSeverity.Warning, "", "some parameters were not validated: the resource agents did not return "
                + $"their meta-data within {Limit.TotalSeconds} s", "run ha-agent config check FILE"),
            .. devices.CheckSafety(document, known),
        ];
    }

    /// <summary>Finds what is wrong, however long it takes.</summary>
    public ImmutableArray<DocumentFinding> Find(ConfigurationDocument document) => Find(document, present());

    private ImmutableArray<DocumentFinding> Find(ConfigurationDocument document, ConfigurationDocument? known)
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
                // About the resource as a whole: it is not installed.
                findings.Add(new(parameter.Length == 0 ? FindingSeverity.Warning : severity,
                    parameter.Length == 0 ? $"/resources/{i}" : $"/resources/{i}/parameters/{parameter}",
                    $"{resource.Id}: {problem}", advice));
            }
        }

        findings.AddRange(devices.Check(document, known));
        if (Services is not null) findings.AddRange(Services(document, known));
        if (Arbiter is not null) findings.AddRange(Arbiter.Check(active.Safety, before?.Safety));
        return findings.ToImmutable();
    }
}
