using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Tracks the resource.d and init.d scripts started on this node, their resources, and whether their <c>status</c> has
/// ever reported "running". Persisted until a reboot, because a restarted agent cannot probe scripts without a usable
/// status.
/// </summary>
/// <remarks>
/// Callers hold <see cref="ScriptService.Gate"/> while using a service, and call <see cref="Save"/> after changes.
/// </remarks>
/// <param name="path">Null disables persistence.</param>
/// <param name="boot">The boot id; records from another boot are invalid.</param>
internal sealed class StartedScripts(string? path = null, string boot = "")
{
    private const int MaxBytes = 1024 * 1024;

    private readonly Lock gate = new();
    private readonly Dictionary<string, ScriptService> services = Read(path, boot);
    private volatile ImmutableSortedDictionary<string, Message> unwatched =
        ImmutableSortedDictionary<string, Message>.Empty;

    public static StartedScripts Of(string runtimeDirectory) => new(Path.Combine(runtimeDirectory, "started-scripts"),
        File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim());

    /// <summary>A warning for each resource that runs on this node without being monitored.</summary>
    public IEnumerable<string> Unwatched => unwatched.Values.Select(static warning => warning.Text);

    /// <summary>Resources with the same script and arguments share one service.</summary>
    public ScriptService Of(ResourceDefinition resource)
    {
        var name = string.Join("::", [resource.Type, .. resource.Arguments]);
        lock (gate)
        {
            if (!services.TryGetValue(name, out var service)) services.Add(name, service = new ScriptService());
            return service;
        }
    }

    /// <summary>Marks a resource as unmonitored; a null warning clears the mark.</summary>
    /// <returns>Whether that is new.</returns>
    public bool SetUnmonitored(string resource, Message? warning)
    {
        lock (gate)
        {
            var before = unwatched;
            unwatched = warning is null ? before.Remove(resource) : before.SetItem(resource, warning);
            return !ReferenceEquals(unwatched, before);
        }
    }

    /// <summary>Saves changes. Without the file, a restarted agent queries the scripts, as Heartbeat does.</summary>
    public void Save()
    {
        if (path is null) return;
        lock (gate)
        {
            var content = new StartedScriptsFile(boot,
                services.Where(static pair => pair.Value.Holders.Count > 0 || pair.Value.HasReportedRunning)
                    .OrderBy(static pair => pair.Key, StringComparer.Ordinal)
                    .Select(static pair => new StartedScript(
                        pair.Key, [.. pair.Value.Holders], pair.Value.HasReportedRunning, pair.Value.Unanswered))
                    .ToImmutableArray());
            try
            {
                StateFile.Replace(
                    path, JsonSerializer.SerializeToUtf8Bytes(content, StartedJson.Default.StartedScriptsFile),
                    PrivateFile.Mode);
            }
            catch (StateException)
            {
                // A full or missing runtime directory is reported elsewhere.
            }
        }
    }

    private static Dictionary<string, ScriptService> Read(string? path, string boot)
    {
        var found = new Dictionary<string, ScriptService>(StringComparer.Ordinal);
        if (path is null) return found;
        try
        {
            if (StateFile.Read(path, MaxBytes) is not { } content
                || JsonSerializer.Deserialize(content, StartedJson.Default.StartedScriptsFile) is not { } file
                || file.Boot != boot) return found;
            foreach (var one in file.Scripts)
            {
                found[one.Script] = new ScriptService(one.Holders)
                {
                    HasReportedRunning = one.HasToldRunning, Unanswered = one.Unanswered,
                };
            }
        }
        catch (Exception damaged) when (damaged is StateException or JsonException)
        {
            found.Clear();
        }

        return found;
    }
}

/// <summary>One script with its arguments, as this agent has started it.</summary>
internal sealed class ScriptService(IEnumerable<string>? holders = null)
{
    /// <summary>Held during an operation, because two resources may share the service.</summary>
    public Lock Gate { get; } = new();

    /// <summary>Ids of the resources that use the service. It stops with the last one.</summary>
    public ImmutableSortedSet<string> Holders { get; set; } =
        (holders ?? []).ToImmutableSortedSet(StringComparer.Ordinal);

    /// <summary>Once <c>status</c> has reported "running", its "stopped" is trusted too.</summary>
    public bool HasReportedRunning { get; set; }

    /// <summary>Whether <c>status</c> has reported "running" since the last start.</summary>
    public bool HasReportedSinceStart { get; set; }

    /// <summary>Status calls since the start that did not report "running".</summary>
    public int Unanswered { get; set; }

    /// <summary>Consecutive failures.</summary>
    public int FailedStops { get; set; }

    /// <summary>A <see cref="Stopwatch"/> timestamp; 0 if this agent process did not start it.</summary>
    public long StartedAt { get; set; }

    public TimeSpan Age => StartedAt == 0 ? TimeSpan.MaxValue : Stopwatch.GetElapsedTime(StartedAt);

    /// <summary>The time from a start to the first "running" status.</summary>
    public TimeSpan ReadyAfter { get; set; }

    /// <summary>The cached analysis of the script, keyed by its modification time.</summary>
    public (DateTime Written, bool KnowsStatus)? Text { get; set; }

    public string? HolderBeside(string resource) => Holders.FirstOrDefault(one => one != resource);
}

internal sealed record StartedScriptsFile(string Boot, ImmutableArray<StartedScript> Scripts);

internal sealed record StartedScript(
    string Script, ImmutableArray<string> Holders, bool HasToldRunning, int Unanswered);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true)]
[JsonSerializable(typeof(StartedScriptsFile))]
internal sealed partial class StartedJson : JsonSerializerContext;
