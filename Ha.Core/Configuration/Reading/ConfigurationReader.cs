using System.Text.Json.Nodes;
using System.Text.Unicode;
using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration.Reading;

/// <summary>The ha.cf settings that a configuration is validated against.</summary>
/// <param name="Nodes">Nodes of ha.cf, in its order.</param>
/// <param name="HasWatchdog">Whether ha.cf enables a watchdog. Without one, watchdog settings are rejected.</param>
public sealed record ClusterFacts(
    ImmutableArray<string> Nodes, TimeSpan Deadtime, TimeSpan Keepalive, bool HasWatchdog = true)
{
    /// <summary>
    /// Whether the configuration has been active before. If so, a node that is missing from ha.cf has been removed
    /// from the cluster: references to it are warnings and have no effect.
    /// </summary>
    public bool HeldBefore { get; init; }
}

/// <param name="Document">Null if there is an error.</param>
/// <param name="Active">The compiled form; null if there is an error.</param>
/// <param name="Findings">Every error and warning, in the order of the checks.</param>
public sealed record ConfigurationReading(
    ConfigurationDocument? Document, ActiveConfiguration? Active, ImmutableArray<DocumentFinding> Findings);

/// <summary>Reads a cluster configuration: completely or not at all, reporting every error. Never throws.</summary>
public static class ConfigurationReader
{
    public const int MaxBytes = 4 * 1024 * 1024;

    public const int MaxDepth = 32;

    /// <summary>A user's document as plain UTF-8. One that is too large or not text is left for Read to reject.
    /// </summary>
    public static byte[] ToUtf8(ReadOnlySpan<byte> file) =>
        file.Length <= MaxBytes && UserText.Decode(file) is { } text ? Encoding.UTF8.GetBytes(text) : file.ToArray();

    /// <param name="text">JSON in UTF-8. Pass a user's file through <see cref="ToUtf8"/> first.</param>
    public static ConfigurationReading Read(ReadOnlyMemory<byte> text, ClusterFacts facts)
    {
        var findings = new DocumentFindings();
        var document = Structure(text, findings);
        if (document is null) return new(null, null, findings.ToImmutable());
        Check(document, facts, findings);
        if (findings.HasErrors) return new(null, null, findings.ToImmutable());

        var active = DocumentCompiler.Compile(document, facts.Nodes);
        foreach (var finding in SelfFencing.Check(active.Safety, facts.Deadtime, facts.Keepalive))
            findings.Error(finding.Path, finding.Problem, finding.Advice);
        // Peers would take over, relying on a reset that never happens.
        if (active.Safety.Watchdog is not null && !facts.HasWatchdog)
            findings.Error("/fencing/watchdog", "this node has no watchdog enabled, so it cannot self-fence",
                "add `watchdog /dev/watchdog` to ha.cf on every node and restart the agents, or remove this field");
        return findings.HasErrors ? new(null, null, findings.ToImmutable())
            : new(document, active, findings.ToImmutable());
    }

    /// <summary>Checks a service by itself, even one with null fields. The pointers are relative to it.</summary>
    public static ImmutableArray<DocumentFinding> CheckService(ServiceDefinition service)
    {
        const string at = "/services/0";
        var findings = new DocumentFindings();
        if (Structure(ConfigurationText.Write(new() { Services = [service] }), findings) is { Services: [var read] })
            new ServiceFieldChecks(at, read, findings).Run();
        return [.. findings.ToImmutable().Select(static finding => finding.Within(at) ?? finding)];
    }

    /// <summary>Checks the rules that span fields.</summary>
    internal static void Check(ConfigurationDocument document, ClusterFacts facts, DocumentFindings findings)
    {
        var names = new DocumentNames(document, facts, findings);
        OptionChecks.Run(document, names);
        ResourceChecks.Run(document, names);
        UnitChecks.Run(document, names);
        ConstraintChecks.Run(document, names);
        FencingChecks.Run(document, names);
        HealthChecks.Run(document, names);
        ServiceChecks.Run(document, findings);
        new VirtualServerChecks(document, names).Run();
        new RoleChecks(document, names).Run();
        new BgpChecks(document, names).Run();
        new CloudChecks(document, names, facts.HeldBefore).Run();
        CheckConflicts(document, findings);
    }

    private static void CheckConflicts(ConfigurationDocument document, DocumentFindings findings)
    {
        foreach (var (index, unused) in document.Conflicts.Index())
        {
            try
            {
                OpenConflicts.Alone(unused.Name, unused.Value);
            }
            catch (JsonException)
            {
                findings.Error(Pointer.To("/conflicts", index), "the value is not an object of the configuration",
                    "remove this item; only the cluster writes this section");
            }
        }
    }

    // Null if the text cannot be parsed. Invalid values are dropped, so that the rest can still be checked.
    private static ConfigurationDocument? Structure(ReadOnlyMemory<byte> text, DocumentFindings findings)
    {
        if (text.Length > MaxBytes)
        {
            findings.Error("", $"the size of {text.Length} bytes exceeds the limit of {MaxBytes >> 20} MiB",
                "check that the file is a cluster configuration");
            return null;
        }

        // Not decoded here: the agent must reject an oversized document without copying it.
        if (!Utf8.IsValid(text.Span) || text.Span.Contains((byte)0))
        {
            findings.Error("", $"the file {UserText.Problem}", UserText.Advice);
            return null;
        }

        JsonNode? checkedText;
        try
        {
            if (!DocumentSize.Check(text.Span, findings)) return null;
            using var json = JsonDocument.Parse(text, new JsonDocumentOptions { MaxDepth = MaxDepth });
            checkedText = new StructureCheck(findings).Check("", json.RootElement, DocumentShapes.Stored);
        }
        catch (JsonException e)
        {
            // The parser's message may quote the rest of the file, including secrets.
            findings.Error("",
                $"invalid JSON at line {(e.LineNumber ?? 0) + 1}, byte {(e.BytePositionInLine ?? 0) + 1}",
                "check the commas, quotes and brackets up to there (comments, trailing commas and a depth over "
                    + $"{MaxDepth} are not allowed)");
            return null;
        }

        return checkedText.Deserialize(ConfigurationText.TypeInfo);
    }
}
