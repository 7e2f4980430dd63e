using System.Text.Json;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;

namespace Ha.Agent.State;

/// <summary>What a life begins with.</summary>
/// <param name="Active">What the engine runs; null when <c>cluster.json</c> cannot be used.</param>
/// <param name="History">The documents that were adopted, this one last.</param>
/// <param name="Intents">What operators want.</param>
/// <param name="Findings">Mistakes and warnings, each with file and JSON pointer.</param>
internal sealed record ConfigurationStart(ActiveConfiguration? Active, ConfigurationHistory History,
    ClusterIntents Intents, ImmutableArray<ConfigurationFinding> Findings);

/// <summary>
/// The cluster configuration in the state directory: <c>cluster.json</c> is what holds, <c>cluster-history</c> what
/// held before and who changed it, <c>intents.json</c> what operators want besides.
/// </summary>
internal static class ConfigurationFiles
{
    private const int MaxBytes = ConfigurationReader.MaxBytes * 2;
    private const int MaxIntentBytes = 1024 * 1024;
    private const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>The document that holds.</summary>
    public static string DocumentPath(string directory) => Path.Combine(directory, "cluster.json");

    /// <summary>Versions, one file each.</summary>
    public static string HistoryPath(string directory) => Path.Combine(directory, "cluster-history");

    /// <summary>What operators want.</summary>
    public static string IntentsPath(string directory) => Path.Combine(directory, "intents.json");

    /// <summary>Reads what is there; changes nothing. Without a document haresources is version 1.0.</summary>
    /// <param name="directory">State directory; need not exist.</param>
    /// <param name="bootstrap">ha.cf and haresources of this node.</param>
    /// <param name="clock">When haresources was imported.</param>
    /// <exception cref="StateException">A file is there and cannot be read.</exception>
    public static ConfigurationStart Read(string directory, BootstrapConfiguration bootstrap, TimeProvider clock)
    {
        var findings = ImmutableArray.CreateBuilder<ConfigurationFinding>();
        var intents = ReadIntents(directory, findings);
        var path = DocumentPath(directory);
        if (DurableFile.Read(path, MaxBytes) is not { } content)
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
        var edited = new DateTimeOffset(File.GetLastWriteTimeUtc(path));
        return new(reading.Active, ReadHistory(directory, document, edited, findings), intents, findings.ToImmutable());
    }

    /// <summary>Reads a document that holds, beside the files of this node.</summary>
    /// <param name="path">Where it is.</param>
    /// <param name="content">Its text.</param>
    /// <param name="bootstrap">ha.cf and haresources of this node.</param>
    /// <param name="findings">What is wrong with it, and which lines of the files it takes the place of.</param>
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

    /// <summary>A finding of a document, with its file.</summary>
    public static ConfigurationFinding Located(string path, DocumentFinding finding) => new(finding.Severity, path, 0,
        finding.Pointer.Length == 0 ? "document" : finding.Pointer, finding.Problem, finding.Advice);

    /// <summary>
    /// Writes what is new: versions first, then the one that holds, then what is no longer kept goes.
    /// </summary>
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
                if (!File.Exists(file)) DurableFile.Replace(file, StoredConfiguration.Write(record), Mode);
            }

            if (history.Current is { } current)
                DurableFile.Replace(DocumentPath(directory), ConfigurationText.Write(current.Document), Mode);
            foreach (var file in Directory.GetFiles(folder, "*.json"))
                if (!kept.Contains(file)) File.Delete(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{folder} cannot be written: {e.Message}; free space on its file system, or make "
                + "the directory writable by the agent", e);
        }
    }

    /// <summary>Writes what operators want.</summary>
    /// <exception cref="StateException">It could not be made durable.</exception>
    public static void Write(string directory, ClusterIntents intents) => DurableFile.Replace(IntentsPath(directory),
        JsonSerializer.SerializeToUtf8Bytes(intents, HaJson.Default.ClusterIntents), Mode);

    // Two documents of one version may both have been here: each keeps its own file.
    private static string FileName(ConfigurationRecord record) => $"{record.Version}-{record.Hash[..12]}.json";

    private static ConfigurationHistory ReadHistory(string directory, ConfigurationDocument document,
        DateTimeOffset edited, ImmutableArray<ConfigurationFinding>.Builder findings)
    {
        var known = new List<(StoredConfiguration Stored, ConfigurationDocument Document)>();
        var folder = HistoryPath(directory);
        var files = Directory.Exists(folder) ? Directory.GetFiles(folder, "*.json") : [];
        foreach (var path in files.Order(StringComparer.Ordinal))
        {
            if (DurableFile.Read(path, MaxBytes) is { } content && StoredConfiguration.Read(content) is { } record)
            {
                known.Add(record);
                continue;
            }

            findings.Add(new(FindingSeverity.Warning, path, 0, "",
                "the file is not a valid configuration version, so a rollback to it is not possible",
                "restore it from a backup, or remove it"));
        }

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
        if (DurableFile.Read(path, MaxIntentBytes) is not { } content) return ClusterIntents.None;
        try
        {
            if (JsonSerializer.Deserialize(content, HaJson.Default.ClusterIntents) is { } intents) return intents;
        }
        catch (JsonException)
        {
            // Told below: a node that does not start is worth less than one that has forgotten a standby.
        }

        findings.Add(new(FindingSeverity.Warning, path, 0, "", "the file cannot be read, so standby, maintenance mode "
            + "and manual moves are copied from the other nodes, or lost", "set them again if needed"));
        return ClusterIntents.None;
    }
}
