using Ha.Core.Catalog;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Control;

/// <summary>Responses about a configuration that the resource agents have validated.</summary>
internal static class DocumentReplies
{
    /// <summary>Warnings that are reported individually.</summary>
    private const int MaxWarnings = 10;

    /// <summary>Null unless a finding is severe enough to reject the configuration.</summary>
    public static CommandRejection? Refusal(ImmutableArray<DocumentFinding> findings)
    {
        ImmutableArray<ProblemError> errors = [.. findings.Where(finding => finding.Severity == FindingSeverity.Error)
            .Select(finding => new ProblemError(finding.Pointer, $"{finding.Problem}; {finding.Advice}"))];
        if (errors.IsEmpty) return null;
        return new(RejectionCode.InvalidConfiguration,
            "the resource agents on this node reject "
            + $"{(errors.Length == 1 ? "a parameter" : $"{errors.Length} parameters")}; "
            + "nothing was changed (use --force to override): "
            + $"{errors[0].Pointer}: {errors[0].Detail}")
        {
            Errors = errors,
        };
    }

    public static void Warn(ImmutableArray<DocumentFinding> findings, Action<Message> report)
    {
        foreach (var finding in findings.Take(MaxWarnings)) report(HostNoticeMessages.HostFinding(finding.ToString()));
        if (findings.Length > MaxWarnings)
            report(HostNoticeMessages.HostFindingsOmitted(findings.Length - MaxWarnings));
    }
}
