namespace Ha.Web.Model;

public static class DoctorPlan
{
    public const string Path = "api/v1/doctor";

    private const string Undoing = "The Configuration page lists acknowledged findings under Cluster.";

    public static CommandPlan Acknowledge(DoctorFinding finding) => new("Acknowledge this finding?", "Acknowledge",
        [$"{finding.Text}.", "It no longer counts as open, for any user.", Undoing], "Finding acknowledged.",
        (reason, _) => Request([finding], reason));

    public static CommandPlan Dismiss(IReadOnlyList<DoctorFinding> findings) => new("Dismiss the checklist?", "Dismiss",
        [
            .. findings.Select(static finding => $"Acknowledge: {finding.Text}."), "A new finding brings it back.",
            Undoing,
        ],
        "Checklist dismissed.", (reason, _) => Request(findings, reason));

    public static CommandPlan Withdraw(DoctorFinding finding) => new("Withdraw the acknowledgement?", "Withdraw",
        [$"This finding is open again: {finding.Text}."], "Acknowledgement withdrawn.",
        (_, _) => new(HttpMethod.Delete, $"{Path}/acknowledgements/{Uri.EscapeDataString(finding.Id)}", null))
    {
        TakesReason = false,
    };

    /// <summary>The page that resolves a finding; null if that needs a shell.</summary>
    public static (string Text, string Link)? PageOf(DoctorFinding finding) => finding.Kind switch
    {
        DoctorCheck.Receiver => ("Receivers", "alerts"),
        DoctorCheck.Backup => ("Schedule backups", "configuration/backups"),
        DoctorCheck.Witness => ("Add a witness", "configuration/witness"),
        DoctorCheck.Administrator => ("Users", "people"),
        DoctorCheck.Limits or DoctorCheck.Firewall or DoctorCheck.Warning => null,
    };

    private static ClusterCommand Request(IEnumerable<DoctorFinding> findings, string reason) => new(
        HttpMethod.Post, $"{Path}/acknowledgements",
        new AcknowledgeFindingsRequest { Ids = [.. findings.Select(static finding => finding.Id)], Reason = reason })
    {
        IsSlow = true,
    };
}
