using Ha.Core.Catalog;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Control;

/// <summary>Responses about a configuration that the resource agents have validated.</summary>
internal static class DocumentReplies
{
    /// <summary>Warnings that are reported individually.</summary>
    private const int MaxWarnings = 5;

    /// <summary>Null unless a finding is severe enough to reject the configuration.</summary>
    public static CommandRejection? Refusal(ImmutableArray<DocumentFinding> findings)
    {
        ImmutableArray<ProblemError> errors = [.. findings.Where(finding => finding.Severity == FindingSeverity.Error)
            .Select(finding => new ProblemError(finding.Pointer, $"{finding.Problem}; {finding.Advice}"))];
        if (errors.IsEmpty) return null;
        return new(RejectionCode.InvalidConfiguration,
            $"this node rejects {(errors.Length == 1 ? "a setting" : $"{errors.Length} settings")}, so nothing was "
            + $"changed: {errors[0].Pointer}: {errors[0].Detail}")
        {
            Errors = errors,
        };
    }

    /// <summary>Null unless a node rejects the generated files.</summary>
    public static CommandRejection? Refusal(ImmutableArray<FileError> errors) => errors.IsEmpty ? null
        : new(RejectionCode.InvalidConfiguration, "the nodes reject the services")
        {
            Errors = [.. errors.Select(static error => new ProblemError("/services",
                $"{error.Node}: {(error.Line is { } line ? $"{error.Path}:{line}: " : "")}{error.Message}"))],
        };

    public static void Warn(ImmutableArray<DocumentFinding> findings, Action<Message, EventSeverity> report)
    {
        // A review of the services is for the author of the change. It is no state, so it must not stay open.
        foreach (var same in findings.GroupBy(
            static finding => finding.Pointer == "/services" ? EventSeverity.Info : EventSeverity.Warning))
        {
            if (same.Count() > MaxWarnings)
                report(HostNoticeMessages.HostManyFindings(same.Count(), same.First().ToString()), same.Key);
            else foreach (var finding in same) report(HostNoticeMessages.HostFinding(finding.ToString()), same.Key);
        }
    }
}
