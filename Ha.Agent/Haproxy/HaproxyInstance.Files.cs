using Ha.Agent.Logging;
using Ha.Agent.Loop;

namespace Ha.Agent.Haproxy;

internal sealed partial class HaproxyInstance
{
    private static readonly TimeSpan BetweenLooksAtUnread = TimeSpan.FromMilliseconds(250);

    private readonly UnreadFiles unread = new();
    private readonly CertificateEnds certificates = new();
    private HaproxyFilesCheck? certificatesOf;
    private MonotonicTime nextUnread;
    private string reportedFailure = "";
    private bool warnedOfDirectory, warnedOfUnread;

    // A virtual IP may arrive at any moment, and its clients must get the configuration that is on disk.
    private void CheckPendingReload()
    {
        HaproxyFilesCheck? known;
        string? loaded;
        lock (gate) (known, loaded) = (run.IsRunning ? configuration : null, loadedHash);
        var isUnread = known is not null
            && (changedFiles is not null || (known.Hash is not null && known.Hash != loaded));
        var isAtRest = changedFiles is null && known is { Problem: null };
        var now = LoopClocks.Monotonic;
        if (warnedOfUnread && known is not null && !isUnread)
            ReportUnread(HaproxyFileMessages.HaproxyReloadNoLongerPending(id, surroundings.Node), ends: true);
        switch (unread.Look(isUnread, isAtRest, surroundings.Turn(id), now))
        {
            case UnreadFilesAdvice.Read:
                ReadUnread(known);
                break;
            case UnreadFilesAdvice.Report:
                ReportUnread(HaproxyFileMessages.HaproxyReloadPending(id, surroundings.Node), ends: false);
                break;
            case UnreadFilesAdvice.None:
                break;
        }

        nextUnread = LoopClocks.Monotonic + (unread.IsOpen ? BetweenLooksAtUnread : BetweenLooksAtFiles);
    }

    private void ReadUnread(HaproxyFilesCheck? known)
    {
        // The operation in progress may load the files itself.
        if (!operations.TryEnter()) return;
        string? refusal;
        try
        {
            // A rollout is about to restart it.
            if (NeedsRestart()) return;
            refusal = ReloadNow(known) is { IsHealthy: false } failed ? failed.Result.Output : null;
        }
        finally
        {
            operations.Exit();
        }

        unread.Tried(LoopClocks.Monotonic);
        changedFiles = null;
        if (refusal is null)
        {
            Post(EventKind.ServiceReloaded, EventSeverity.Info,
                HaproxyFileMessages.HaproxyReloadedAutomatically(id, surroundings.Node));
        }
        else if (refusal != reportedFailure)
        {
            ReportUnread(HaproxyFileMessages.HaproxyAutomaticReloadFailed(id, surroundings.Node, refusal), ends: false);
        }

        reportedFailure = refusal ?? "";
    }

    // Runs after each validation, because certificates expire without a file change.
    private void CheckCertificates()
    {
        HaproxyFilesCheck? known;
        lock (gate) known = configuration;
        if (known is null || ReferenceEquals(known, certificatesOf)) return;
        certificatesOf = known;
        var now = DateTimeOffset.UtcNow;
        // Managed certificates have their own warning, which knows about renewals.
        var unmanaged = known.Files.Certificates.RemoveAll(Settings.Generated.Contains);
        var ending = CertificateEnds.Find(known.Files with { Certificates = unmanaged }, now);
        ImmutableArray<HaproxyCertificate> before;
        lock (gate) (before, endingCertificates) = (endingCertificates, ending);
        var node = surroundings.Node;
        // A certificate that was replaced by another short-lived one ends its warning and gets a new one.
        foreach (var renewed in before.Except(ending))
            Report(renewed.Path, HaproxyFileMessages.HaproxyCertificateReplaced(id, node, renewed.Path), ends: true);
        foreach (var certificate in certificates.TakeUnreported(ending, now))
        {
            Report(certificate.Path, HaproxyFileMessages.HaproxyCertificateExpiring(
                id, node, certificate.Path, certificate.Name, CertificateEnds.Validity(certificate, now)), ends: false);
        }
    }

    private void ReportUnread(Message message, bool ends)
    {
        warnedOfUnread = !ends;
        Report("unreadFiles", message, ends);
    }

    private void Report(string about, Message message, bool ends) =>
        surroundings.Post(FindingHistory.Event(id, $"{surroundings.Node} {about}", message, ends));

    private void WarnOfUnreadDirectory(HaproxySettings of)
    {
        var ignored = of.Unit is null ? UnreadDirectory.FindFile(of.Config) : null;
        if (warnedOfDirectory == ignored.HasValue) return;
        warnedOfDirectory = ignored.HasValue;
        if (ignored is { } file)
        {
            Post(EventKind.ConfigurationWarning, EventSeverity.Warning, HaproxyFileMessages.HaproxyFileIgnored(
                id, surroundings.Node, file.Path, $"{of.Config} {file.Directory}"));
        }
        else
        {
            Post(EventKind.ConfigurationMended, EventSeverity.Info,
                HaproxyFileMessages.HaproxyNoFileIgnored(id, surroundings.Node));
        }
    }

    private void Post(EventKind kind, EventSeverity severity, Message message) => surroundings.Post(
        new ShellReported { Kind = kind, Severity = severity, Subject = id, Message = message });
}
