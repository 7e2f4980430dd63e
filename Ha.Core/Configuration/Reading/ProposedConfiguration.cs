namespace Ha.Core.Configuration.Reading;

/// <summary>
/// A candidate for the next configuration, from any source: parsed, validated and written in canonical form. That takes
/// longer than a heartbeat may wait, so a driver does it on another thread.
/// </summary>
public sealed class ProposedConfiguration
{
    /// <summary>Room for the digits of the version that the cluster assigns.</summary>
    private const int VersionBytes = 32;

    /// <summary>A configuration that has been adopted before, with its canonical text.</summary>
    internal ProposedConfiguration(ConfigurationReading reading, ReadOnlyMemory<byte> text) =>
        (Reading, Text, Hash) = (reading, text, reading.Active!.Hash);

    private ProposedConfiguration(ConfigurationReading reading, int maxBytes)
    {
        Reading = reading;
        if (reading.Document is not { } document) return;
        var text = ConfigurationText.Write(document);
        if (text.Length > maxBytes)
        {
            Reading = new(null, null, [new(FindingSeverity.Error, "",
                $"with indentation, the size exceeds the limit of {ConfigurationReader.MaxBytes >> 20} MiB",
                "remove unneeded fields, or shorten long values")]);
            return;
        }

        Text = text;
        Hash = ConfigurationText.Hash(Text.Span);
    }

    public ConfigurationReading Reading { get; }

    /// <summary>The canonical text; empty if there is an error.</summary>
    public ReadOnlyMemory<byte> Text { get; }

    /// <summary>SHA-256 of <see cref="Text"/>.</summary>
    public string Hash { get; } = "";

    public CommandRejection? Refusal => Reading.Document is null ? RefusalOf(Reading) : null;

    /// <param name="text">JSON, UTF-8.</param>
    /// <param name="present">The active configuration, if any.</param>
    public static ProposedConfiguration Read(
        ReadOnlyMemory<byte> text, ClusterFacts facts, ConfigurationDocument? present)
    {
        // The next version is usually an edit of the active one, which may still name a removed node.
        var reading = ConfigurationReader.Read(text, facts with
        {
            HeldBefore = facts.HeldBefore || present?.Nodes.Any(node => !facts.Nodes.Contains(node.Name)) == true,
        });
        if (reading.Document is { Services.IsEmpty: false } document)
            reading = reading with { Document = ShareServices(document, present) };
        return facts.HeldBefore ? new(reading, ConfigurationReader.MaxBytes)
            : new(MaskedValues.Reject(reading, present), ConfigurationReader.MaxBytes - VersionBytes);
    }

    /// <summary>Reads an operator's change. It keeps the open conflicts, and must not touch their objects.</summary>
    public static ProposedConfiguration ReadEdit(
        ReadOnlyMemory<byte> text, ClusterFacts facts, ConfigurationDocument? present)
    {
        var read = Read(text, facts, present);
        // A rollback must remain possible, and cannot add the statement that an earlier version lacks.
        if (!facts.HeldBefore && DataRisks.RejectNew(read.Reading, present, facts.Nodes) is { Document: null } rejected)
            return new(rejected, ConfigurationReader.MaxBytes);
        var open = present?.Conflicts ?? [];
        if (read.Reading.Document is not { } document || (open.IsEmpty && document.Conflicts.IsEmpty)) return read;
        return new(present is not null && OpenConflicts.FindChanged(present, document) is { } disputed
            ? new(null, null, [new(FindingSeverity.Error, "", MergeMessages.MergeObjectLocked(disputed.Name).Text,
                MergeMessages.MergeConflictRemedy(disputed.Node, disputed.InUse).Text)])
            : read.Reading with { Document = document with { Conflicts = open } },
            ConfigurationReader.MaxBytes - VersionBytes);
    }

    // The history retains many versions. Copies of thousands of servers would lengthen every garbage collection.
    private static ConfigurationDocument ShareServices(ConfigurationDocument document, ConfigurationDocument? present)
    {
        var unchanged = ServiceEquality.Unchanged(present, document);
        return document with
        {
            Services = [.. document.Services.Select(service => unchanged.GetValueOrDefault(service.Id, service))],
        };
    }

    internal static CommandRejection RefusalOf(ConfigurationReading reading)
    {
        ImmutableArray<ProblemError> errors = [.. reading.Findings
            .Where(finding => finding.Severity == FindingSeverity.Error)
            .Select(finding => new ProblemError(finding.Pointer, $"{finding.Problem}; {finding.Advice}"))];
        return new(RejectionCode.InvalidConfiguration,
            $"the configuration has {errors.Length} {(errors.Length == 1 ? "error" : "errors")} "
                + $"and was not applied: {FirstErrors(reading)}") { Errors = errors };
    }

    internal static string FirstErrors(ConfigurationReading reading)
    {
        var errors = reading.Findings.Where(finding => finding.Severity == FindingSeverity.Error).ToList();
        return string.Join("; ", errors.Take(3)) + (errors.Count > 3 ? $"; and {errors.Count - 3} more" : "");
    }
}
