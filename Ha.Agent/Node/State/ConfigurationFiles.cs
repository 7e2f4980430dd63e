using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.State;

/// <summary>The configuration state read at startup.</summary>
/// <param name="Active">Null if <c>cluster.json</c> is unusable.</param>
/// <param name="History">The adopted configurations, the active one last.</param>
/// <param name="Findings">Errors and warnings, each with file and JSON pointer.</param>
internal sealed record ConfigurationStart(ActiveConfiguration? Active, ConfigurationHistory History,
    ClusterIntents Intents, ImmutableArray<ConfigurationFinding> Findings)
{
    /// <summary>The findings about files that are missing or damaged, and that the agent can do without.</summary>
    public ImmutableArray<ConfigurationFinding> Damage { get; init; } = [];
}

/// <summary>
/// The cluster configuration in the state directory: <c>cluster.json</c> is the active version, <c>cluster-history</c>
/// has earlier versions and their authors, and <c>intents.json</c> has operator intents.
/// </summary>
internal static class ConfigurationFiles
{
    private const int MaxBytes = ConfigurationReader.MaxBytes * 2;
    private const int MaxIntentBytes = 1024 * 1024;

    public static string DocumentPath(string directory) => Path.Combine(directory, "cluster.json");

    public static string HistoryPath(string directory) => Path.Combine(directory, "cluster-history");

    public static string IntentsPath(string directory) => Path.Combine(directory, "intents.json");

    /// <summary>Read-only. Without <c>cluster.json</c>, haresources becomes version 1.0.</summary>
    /// <param name="directory">State directory; need not exist.</param>
    /// <param name="clock">Timestamps the import of haresources.</param>
    /// <param name="isRequired">Whether a lost configuration becomes version 0.0, which any peer's replaces.</param>
    /// <exception cref="StateException">A file exists but cannot be read.</exception>
    public static ConfigurationStart Read(
        string directory, BootstrapConfiguration bootstrap, TimeProvider clock, bool isRequired = false)
    {
        var findings = ImmutableArray.CreateBuilder<ConfigurationFinding>();
        var intents = ReadIntents(directory, findings);
        var (path, versions) = (DocumentPath(directory), ReadVersions(directory, findings));
        var content = StateFile.Read(path, MaxBytes) is { } saved ? ConfigurationReader.ToUtf8(saved) : null;
        // Deleting the file is the way back to an haresources that has resources.
        if ((content is null ? bootstrap.Import().Resources.IsEmpty : !IsJson(content)) && versions.Count > 0)
        {
            var newest = versions.MaxBy(static one => one.Document.Version).Document;
            content = ConfigurationText.Write(newest);
            findings.Add(new(FindingSeverity.Warning, path, 0, "", "the file is missing or damaged, so the agent "
                + $"restores version {newest.Version} from its history", "check the disk (dmesg)"));
        }
        else if (isRequired && (content is null || !IsJson(content)))
        {
            content = ConfigurationText.Write(bootstrap.Import() with { Version = ConfigurationVersion.None });
            findings.Add(new(FindingSeverity.Warning, path, 0, "", "the file and its history are missing or damaged, "
                + "so the agent fetches the configuration from another node", "check the disk (dmesg)"));
        }

        var damage = findings.ToImmutable();
        if (content is null)
        {
            var imported = bootstrap.Import();
            return new(DocumentCompiler.Compile(imported, bootstrap.HaCf.Nodes),
                ConfigurationHistory.Empty.Adopt(
                    imported, ConfigurationRecord.ImportActor, clock.GetUtcNow(), "imported at startup"),
                intents, findings.ToImmutable());
        }

        if (ConfigurationOwners.Of(path) is { } changeable)
        {
            findings.Add(changeable);
            if (changeable.Severity == FindingSeverity.Error)
                return new(null, ConfigurationHistory.Empty, intents, findings.ToImmutable());
        }

        var reading = ReadDocument(path, content, bootstrap, out var ofDocument);
        findings.AddRange(ofDocument);
        if (reading.Document is not { } document)
            return new(null, ConfigurationHistory.Empty, intents, findings.ToImmutable());
        var edited = File.Exists(path) ? new DateTimeOffset(File.GetLastWriteTimeUtc(path)) : clock.GetUtcNow();
        return new(reading.Active, HistoryOf(versions, document, edited), intents, findings.ToImmutable())
        {
            Damage = damage,
        };
    }

    /// <summary>Keeps each damaged file as <c>NAME.damaged</c>, and writes what was read in its place.</summary>
    /// <returns>The start without the findings about the damage, or unchanged if the disk is not writable.</returns>
    public static ConfigurationStart Repair(string directory, ConfigurationStart start)
    {
        if (start.Damage.IsEmpty) return start;
        try
        {
            foreach (var path in start.Damage.Select(static finding => finding.File).Where(File.Exists))
            {
                File.Copy(path, path + ".damaged", overwrite: true);
                // Without cluster.json, an interrupted repair could return to haresources.
                if (path != DocumentPath(directory)) File.Delete(path);
            }

            Write(directory, start.History);
            return start with { Findings = start.Findings.RemoveRange(start.Damage) };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or StateException)
        {
            return start;
        }
    }

    /// <summary>Parses the active configuration against this node's bootstrap files.</summary>
    /// <param name="findings">Its errors, and the bootstrap lines that it overrides.</param>
    public static ConfigurationReading ReadDocument(string path, ReadOnlyMemory<byte> content,
        BootstrapConfiguration bootstrap, out ImmutableArray<ConfigurationFinding> findings)
    {
        var reading = ConfigurationReader.Read(content,
            new ClusterFacts(
                bootstrap.HaCf.Nodes, bootstrap.HaCf.Deadtime, bootstrap.HaCf.Keepalive,
                HasWatchdog: bootstrap.HaCf.Watchdog is not null)
            {
                HeldBefore = true,
            });
        findings = [.. reading.Findings.Select(finding => Located(path, finding))];
        if (reading.Document is not { } document) return reading;
        findings = [.. findings, .. UnusedFiles.Find(bootstrap, document)];
        if (!bootstrap.HaCf.Stonith.IsEmpty && document.Fencing is not { Devices.IsEmpty: false })
        {
            findings = findings.Add(new(FindingSeverity.Warning, path, 0, "/fencing/devices",
                "nodes are not fenced, because this file defines no fence devices and overrides the stonith lines "
                    + "in ha.cf",
                "add the devices with `ha-agent config set`, or remove the stonith lines"));
        }

        return reading;
    }

    public static ConfigurationFinding Located(string path, DocumentFinding finding) => new(finding.Severity, path, 0,
        finding.Pointer.Length == 0 ? "document" : finding.Pointer, finding.Problem, finding.Advice);

    /// <summary>Writes new versions first, then the active one, and then deletes expired versions.</summary>
    /// <exception cref="StateException">It could not be made durable.</exception>
    public static void Write(string directory, ConfigurationHistory history)
    {
        var folder = HistoryPath(directory);
        try
        {
            Directory.CreateDirectory(folder);
            var kept = new HashSet<string>(StringComparer.Ordinal);
            foreach (var record in history.Records)
            {
                var file = Path.Combine(folder, FileName(record));
                kept.Add(file);
                if (!File.Exists(file)) StateFile.Replace(file, StoredConfiguration.Write(record), PrivateFile.Mode);
            }

            if (history.Current is { } current)
                StateFile.Replace(DocumentPath(directory), ConfigurationText.Write(current.Document),
                    PrivateFile.Mode);
            foreach (var file in Directory.GetFiles(folder, "*.json"))
                if (!kept.Contains(file)) File.Delete(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{folder} cannot be written: {e.Message}; free space on its file system, or make "
                + "the directory writable by the agent", e);
        }
    }

    /// <exception cref="StateException">It could not be made durable.</exception>
    public static void Write(string directory, ClusterIntents intents) => StateFile.Replace(IntentsPath(directory),
        JsonSerializer.SerializeToUtf8Bytes(intents, HaJson.Default.ClusterIntents), PrivateFile.Mode);

    // Two configurations can share a version number, so the name includes the hash.
    private static string FileName(ConfigurationRecord record) => $"{record.Version}-{record.Hash[..12]}.json";

    private static bool IsJson(byte[] content)
    {
        try
        {
            JsonDocument.Parse(content).Dispose();
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static List<(StoredConfiguration Stored, ConfigurationDocument Document)> ReadVersions(
        string directory, ImmutableArray<ConfigurationFinding>.Builder findings)
    {
        var known = new List<(StoredConfiguration Stored, ConfigurationDocument Document)>();
        var folder = HistoryPath(directory);
        var files = Directory.Exists(folder) ? Directory.GetFiles(folder, "*.json") : [];
        foreach (var path in files.Order(StringComparer.Ordinal))
        {
            if (StateFile.Read(path, MaxBytes) is { } content && StoredConfiguration.Read(content) is { } record)
            {
                known.Add(record);
                continue;
            }

            findings.Add(new(FindingSeverity.Warning, path, 0, "",
                "the file is not a valid configuration version, so a rollback to it is not possible",
                "check the disk (dmesg)"));
        }

        return known;
    }

    private static ConfigurationHistory HistoryOf(
        List<(StoredConfiguration Stored, ConfigurationDocument Document)> known, ConfigurationDocument document,
        DateTimeOffset edited)
    {
        var history = ConfigurationHistory.Empty;
        foreach (var (stored, old) in known.Where(one => one.Document.Version < document.Version)
            .OrderBy(one => one.Document.Version).DistinctBy(one => one.Document.Version))
            history = history.Adopt(old, stored.Actor, stored.At, stored.Reason, stored.Ancestors);
        var hash = ConfigurationText.Hash(document);
        var own = known.Where(one => ConfigurationText.Hash(one.Document) == hash).Select(one => one.Stored)
            .FirstOrDefault();
        return own is not null
            ? history.Adopt(document, own.Actor, own.At, own.Reason, own.Ancestors)
            : history.Adopt(document, "cluster.json", edited, "the file was edited manually");
    }

    private static ClusterIntents ReadIntents(
        string directory, ImmutableArray<ConfigurationFinding>.Builder findings)
    {
        var path = IntentsPath(directory);
        if (StateFile.Read(path, MaxIntentBytes) is not { } content) return ClusterIntents.None;
        if (HaJson.Default.ClusterIntents.ParseOrDefault(content) is { } intents) return intents;

        findings.Add(new(FindingSeverity.Warning, path, 0, "", "the file cannot be read, so standby, maintenance mode "
            + "and manual moves are copied from the other nodes, or lost", "set them again if needed"));
        return ClusterIntents.None;
    }
}
