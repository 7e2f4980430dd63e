using System.Security.Cryptography;

namespace Ha.Core.Monitoring.Readiness;

/// <summary>The configuration warnings as findings, so that intended ones can be acknowledged.</summary>
public static class ConfigurationNotices
{
    /// <param name="open">The warnings and errors that still apply.</param>
    public static IEnumerable<DoctorFinding> Of(ClusterSnapshot cluster, IEnumerable<JournalEntry> open) => open
        .Select(static entry => entry.Event)
        // An event with a key is a problem of cluster health, and the snapshot has the warnings of the start.
        .Where(static warning =>
            warning.Kind == EventKind.ConfigurationWarning && !warning.Data.ContainsKey(ServiceFinding.EventKey)
            && !warning.Is(nameof(LifecycleMessages.AgentStartupWarning)))
        .Select(static warning => warning.Sentence).Concat(cluster.Warnings)
        .Select(static text => text.TrimEnd('.')).Distinct()
        .Select(static text => new DoctorFinding(IdOf(text), DoctorCheck.Warning, FindingState.Open, text));

    // An acknowledgement covers one text, so a warning about another site or value appears again.
    private static string IdOf(string text) =>
        $"warning-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 4)}";
}
