using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Resources.Agents;

/// <summary><c>ocf:PROVIDER:TYPE</c>: a resource agent of the OCF API 1.1.</summary>
/// <param name="warn">Receives the id of a degraded resource, and the warning.</param>
internal sealed class OcfAgent(
    ScriptEnvironment environment, ProgramRun programs, Action<string, Message>? warn = null) : IAgentClass
{
    private readonly ConcurrentDictionary<string, bool> degraded = new(StringComparer.Ordinal);

    public OperationResult Run(AgentCall call) => Run(call, ScriptVerb.Of(call.Kind, "monitor"));

    /// <summary>Runs the agent's own parameter validation; starts nothing.</summary>
    public OperationResult Validate(ResourceDefinition resource, TimeSpan limit) =>
        Run(new AgentCall(resource, OperationKind.Probe, limit, 0, static _ => { }), "validate-all");

    private OperationResult Run(AgentCall call, string verb)
    {
        var resource = call.Resource;
        if (OcfAgents.Locate(environment.OcfRoot, resource.Provider, resource.Type) is not { } path)
            return OcfAgents.Diagnose(environment.OcfRoot, resource).ToResult();
        if (environment.ResourceTemporaryDirectory is { } directory) MakeReady(directory);
        using var log = new OcfLog(environment, resource.Id);
        var end = programs.Run(call, path, [verb], log.Apply(Variables(environment, call, verb)), verb);
        if (end.Failure is { } failure) return failure;
        var result = OcfExitCode.Interpret(call, end, end.Code == 0 ? null : log.LastError(resource.Id, end.Process));
        NoteDegraded(call, end, result);
        return call.Kind == OperationKind.Start && result.Outcome != OperationOutcome.Succeeded
            ? result with { WaitsFor = OcfConditions.Missing(resource) } : result;
    }

    // A degraded resource counts as running. It is reported once, until it is healthy again.
    private void NoteDegraded(AgentCall call, ProgramEnd end, OperationResult result)
    {
        if (!OcfExitCode.IsDegraded(end.Code)) degraded.TryRemove(call.Resource.Id, out _);
        else if (degraded.TryAdd(call.Resource.Id, true))
        {
            warn?.Invoke(call.Resource.Id,
                ResourceMessages.ResourceDegraded(call.Resource.Id, environment.Node, result.Output.Trim()));
        }
    }

    private static void MakeReady(string directory)
    {
        // A full or read-only disk: the agents that need the directory say so in their own result.
        FileErrors.Ignore(() => Directory.CreateDirectory(directory));
    }

    public static IReadOnlyList<string> Variables(ScriptEnvironment environment, AgentCall call, string verb)
    {
        var resource = call.Resource;
        var variables = new List<string>(environment.OcfVariables)
        {
            "OCF_RA_VERSION_MAJOR=1",
            "OCF_RA_VERSION_MINOR=1",
            $"OCF_RESOURCE_INSTANCE={resource.Id}",
            $"OCF_RESOURCE_TYPE={resource.Type}",
            $"OCF_RESOURCE_PROVIDER={resource.Provider}",
            $"OCF_RESKEY_CRM_meta_name={verb}",
            $"OCF_RESKEY_CRM_meta_timeout={Milliseconds(call.Limit)}",
            $"OCF_RESKEY_CRM_meta_interval={Milliseconds(Interval(call))}",
            $"OCF_RESKEY_CRM_meta_on_node={environment.Node}",
        };
        if (resource.CloneOf is { } clone)
        {
            variables.AddRange(
            [
                Meta("clone", environment.NodeIndex), Meta("clone_max", clone.Max),
                Meta("clone_node_max", clone.NodeMax),
                $"OCF_RESKEY_CRM_meta_globally_unique={Word(clone.GloballyUnique)}",
                $"OCF_RESKEY_CRM_meta_interleave={Word(clone.Interleave)}",
                "OCF_RESKEY_CRM_meta_notify=false", "OCF_RESKEY_CRM_meta_ordered=false",
            ]);
        }

        if (call.IsReadOnly)
            variables.Add(string.Create(CultureInfo.InvariantCulture, $"OCF_CHECK_LEVEL={call.Depth}"));
        foreach (var (name, value) in resource.Parameters) variables.Add($"OCF_RESKEY_{name}={value}");
        return variables;
    }

    private static string Meta(string name, int value) =>
        string.Create(CultureInfo.InvariantCulture, $"OCF_RESKEY_CRM_meta_{name}={value}");

    private static string Word(bool value) => value ? "true" : "false";

    /// <summary>Agents recognize a probe by the interval 0 (<c>ocf_is_probe</c>) and then check less.</summary>
    private static TimeSpan Interval(AgentCall call) => call.Kind == OperationKind.Monitor
        ? call.Resource.Monitors.FirstOrDefault(monitor => monitor.Depth == call.Depth)?.Interval ?? TimeSpan.Zero
        : TimeSpan.Zero;

    private static string Milliseconds(TimeSpan duration) =>
        ((long)duration.TotalMilliseconds).ToString(CultureInfo.InvariantCulture);
}

internal static class OcfAgents
{
    private const int MaxSimilar = 3;

    /// <param name="root"><c>OCF_ROOT</c>.</param>
    /// <param name="provider">Provider, a plain name.</param>
    /// <param name="type">Type, a plain name.</param>
    public static string? Locate(string root, string provider, string type)
    {
        if (!IsPlain(provider) || !IsPlain(type)) return null;
        var path = Path.Combine(root, "resource.d", provider, type);
        return File.Exists(path) && Libc.Access(path, Libc.Executable) == 0 ? path : null;
    }

    /// <summary>The problem and the remedy for an agent that cannot be found.</summary>
    public static Diagnosis Diagnose(string root, ResourceDefinition resource)
    {
        if (!IsPlain(resource.Provider) || !IsPlain(resource.Type))
        {
            return new($"'{resource.FullType}' is not a valid agent name",
                "use ocf:PROVIDER:TYPE, for example ocf:heartbeat:Filesystem");
        }

        var path = Path.Combine(root, "resource.d", resource.Provider, resource.Type);
        if (File.Exists(path)) return ProgramFile.NotExecutable(path);
        var similar = Similar(root, resource.Type);
        var advice = similar.Count > 0
            ? $"did you mean {string.Join(" or ", similar)}?"
            : "install its package (Debian: resource-agents) on this node, or correct the type";
        return new($"Resource agent {resource.FullType} was not found at {path}", advice);
    }

    /// <summary>All agents as <c>ocf:PROVIDER:TYPE</c> with their paths, in order.</summary>
    public static IEnumerable<(string Type, string Path)> All(string root)
    {
        var directory = Path.Combine(root, "resource.d");
        if (!Directory.Exists(directory)) return [];
        return Directory.EnumerateDirectories(directory)
            .SelectMany(static provider => Directory.EnumerateFiles(provider))
            .Select(static path => (Type: TypeOf(path), Path: path))
            .Where(agent => IsPlain(Path.GetFileName(agent.Path)) && Libc.Access(agent.Path, Libc.Executable) == 0)
            .OrderBy(static agent => agent.Type, StringComparer.Ordinal);
    }

    private static string TypeOf(string path) =>
        $"ocf:{Path.GetFileName(Path.GetDirectoryName(path))}:{Path.GetFileName(path)}";

    private static List<string> Similar(string root, string type) =>
        [.. All(root).Select(static agent => agent.Type).Where(known => IsSimilar(known, type)).Take(MaxSimilar)];

    private static bool IsSimilar(string known, string type)
    {
        var name = known[(known.LastIndexOf(':') + 1)..];
        if (string.Equals(name, type, StringComparison.OrdinalIgnoreCase)) return true;
        return type.Length >= 3 && (name.Contains(type, StringComparison.OrdinalIgnoreCase)
            || (name.Length >= 4 && type.Contains(name, StringComparison.OrdinalIgnoreCase)));
    }

    private static bool IsPlain(string name) =>
        name.Length > 0 && name[0] != '.' && !name.Contains('/', StringComparison.Ordinal);
}
