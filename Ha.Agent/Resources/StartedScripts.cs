using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ha.Agent.State;

namespace Ha.Agent.Resources;

/// <summary>
/// What scripts of resource.d and init.d this agent has started on this node and not stopped since, for whom, and
/// whether their <c>status</c> has ever told that they run. In a file as long as the machine is up: the next life of
/// the agent cannot ask scripts that cannot tell.
/// </summary>
/// <remarks>
/// Callers take the service of a resource, hold its <see cref="ScriptService.Gate"/> while they work on it, and
/// <see cref="Keep"/> what they have changed.
/// </remarks>
/// <param name="path">The file; null: nothing outlives this object.</param>
/// <param name="boot">Id of this boot of the machine: after another one nothing of it is true.</param>
internal sealed class StartedScripts(string? path = null, string boot = "")
{
    private const int MaxBytes = 1024 * 1024;
    private const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly Lock gate = new();
    private readonly Dictionary<string, ScriptService> services = Read(path, boot);
    private volatile ImmutableSortedDictionary<string, Message> unwatched =
        ImmutableSortedDictionary<string, Message>.Empty;

    /// <summary>The file of this agent, and this boot.</summary>
    /// <param name="runtimeDirectory">The agent's runtime directory.</param>
    public static StartedScripts Of(string runtimeDirectory) => new(Path.Combine(runtimeDirectory, "started-scripts"),
        File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim());

    /// <summary>A warning for each resource that runs on this node without being monitored.</summary>
    public IEnumerable<string> Unwatched => unwatched.Values.Select(static warning => warning.Text);

    /// <summary>What a resource stands for: the same script with the same arguments is one service.</summary>
    public ScriptService Of(ResourceDefinition resource)
    {
        var name = string.Join("::", [resource.Type, .. resource.Arguments]);
        lock (gate)
        {
            if (!services.TryGetValue(name, out var service)) services.Add(name, service = new ScriptService());
            return service;
        }
    }

    /// <summary>Notes that a resource runs unwatched, or with null that it does not.</summary>
    /// <returns>Whether that is new.</returns>
    public bool Note(string resource, Message? warning)
    {
        lock (gate)
        {
            var before = unwatched;
            unwatched = warning is null ? before.Remove(resource) : before.SetItem(resource, warning);
            return !ReferenceEquals(unwatched, before);
        }
    }

    /// <summary>
    /// Writes what has changed. Without it the next life asks the scripts, as Heartbeat does at its start.
    /// </summary>
    public void Keep()
    {
        if (path is null) return;
        lock (gate)
        {
            var content = new StartedScriptsFile(boot,
                services.Where(static one => one.Value.Holders.Count > 0 || one.Value.HasToldRunning)
                    .OrderBy(static one => one.Key, StringComparer.Ordinal)
                    .Select(static one => new StartedScript(
                        one.Key, [.. one.Value.Holders], one.Value.HasToldRunning, one.Value.Unanswered))
                    .ToImmutableArray());
            try
            {
                DurableFile.Replace(
                    path, JsonSerializer.SerializeToUtf8Bytes(content, StartedJson.Default.StartedScriptsFile), Mode);
            }
            catch (StateException)
            {
                // The runtime directory is full or gone, which others tell.
            }
        }
    }

    private static Dictionary<string, ScriptService> Read(string? path, string boot)
    {
        var found = new Dictionary<string, ScriptService>(StringComparer.Ordinal);
        if (path is null) return found;
        try
        {
            if (DurableFile.Read(path, MaxBytes) is not { } content
                || JsonSerializer.Deserialize(content, StartedJson.Default.StartedScriptsFile) is not { } file
                || file.Boot != boot) return found;
            foreach (var one in file.Scripts)
            {
                found[one.Script] = new ScriptService(one.Holders)
                {
                    HasToldRunning = one.HasToldRunning, Unanswered = one.Unanswered,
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
/// <param name="holders">Resources that it runs for.</param>
internal sealed class ScriptService(IEnumerable<string>? holders = null)
{
    /// <summary>Held during an operation: two resources may stand for one service.</summary>
    public Lock Gate { get; } = new();

    /// <summary>Ids of the resources that it was started or found for; it is stopped with the last one.</summary>
    public ImmutableSortedSet<string> Holders { get; set; } =
        (holders ?? []).ToImmutableSortedSet(StringComparer.Ordinal);

    /// <summary>Whether its <c>status</c> has ever told that it runs: then it is believed when it tells the opposite.
    /// </summary>
    public bool HasToldRunning { get; set; }

    /// <summary>Whether it has told so since its last start.</summary>
    public bool HasToldSinceStart { get; set; }

    /// <summary>How often it was asked since its start without telling so.</summary>
    public int Unanswered { get; set; }

    /// <summary>Stops that have failed one after the other.</summary>
    public int FailedStops { get; set; }

    /// <summary>When it was started, of <see cref="Stopwatch"/>; 0: not by this life.</summary>
    public long StartedAt { get; set; }

    /// <summary>How long ago that was.</summary>
    public TimeSpan Age => StartedAt == 0 ? TimeSpan.MaxValue : Stopwatch.GetElapsedTime(StartedAt);

    /// <summary>How long after a start it has told for the first time that it runs.</summary>
    public TimeSpan ReadyAfter { get; set; }

    /// <summary>What the script's text has told of <c>status</c>, and the file that it was told of.</summary>
    public (DateTime Written, bool KnowsStatus)? Text { get; set; }

    /// <summary>Another resource that it runs for; null when there is none.</summary>
    public string? HolderBeside(string resource) => Holders.FirstOrDefault(one => one != resource);
}

/// <summary>The file.</summary>
internal sealed record StartedScriptsFile(string Boot, ImmutableArray<StartedScript> Scripts);

/// <summary>A script in the file.</summary>
internal sealed record StartedScript(
    string Script, ImmutableArray<string> Holders, bool HasToldRunning, int Unanswered);

/// <summary>JSON of the file.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true)]
[JsonSerializable(typeof(StartedScriptsFile))]
internal sealed partial class StartedJson : JsonSerializerContext;
