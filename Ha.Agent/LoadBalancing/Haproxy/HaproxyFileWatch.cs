using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Validates the files of one HAProxy periodically and after changes, and reloads them on a standby. It runs on the
/// monitoring thread.
/// </summary>
internal sealed class HaproxyFileWatch(HaproxyHost host, HaproxyState state, HaproxyOperations operations)
{
    private static readonly TimeSpan ValidationInterval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan FilePollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PendingReloadPollInterval = TimeSpan.FromMilliseconds(250);

    // Scales the interval, so that thousands of certificates take no more CPU than a few.
    private static readonly TimeSpan ForEachFile = TimeSpan.FromMilliseconds(1);

    // A start may be waiting, and a name can become resolvable without a file change.
    private static readonly TimeSpan InvalidAndStoppedInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan InvalidAndRunningInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan InvalidFilePollInterval = TimeSpan.FromMilliseconds(250);

    private readonly UnreadFiles unread = new();
    private readonly CertificateEnds certificates = new();
    private readonly NameServerWatch nameServers = new();
    private HaproxyFilesCheck? certificatesOf;
    private HaproxyFiles? changedFiles;
    private volatile KeptText? loadedText;
    private MonotonicTime nextFiles, nextUnread;
    private string reportedFailure = "";
    private bool warnedOfDirectory, warnedOfUnread;

    /// <summary>May be read on any thread.</summary>
    public ImmutableArray<HaproxyCertificate> EndingCertificates { get; private set; } = [];

    /// <summary>What the running HAProxy has loaded; null if the files changed before they were read. Any thread.
    /// </summary>
    public HaproxyContent? LoadedText =>
        loadedText is { } kept && kept.Hash == state.Current.LoadedHash ? kept.Text : null;

    public MonotonicTime NextDeadline(ProcessRun run) =>
        run.IsRunning ? MonotonicTime.Min(nextFiles, nextUnread) : nextFiles;

    public void Advance(MonotonicTime time, ProcessRun run, HaproxySettings of)
    {
        if (time >= nextFiles)
        {
            CheckFiles(of);
            KeepLoadedText(of);
            CheckCertificates();
            CheckNameServers(of);
            WarnOfUnreadDirectory(of);
            var check = state.Current.Check;
            var pause = check is { Problem: not null } ? InvalidFilePollInterval : FilePollInterval;
            var scaled = (check?.Files.All.Length ?? 0) * ForEachFile;
            nextFiles = LoopClocks.Monotonic + (scaled > pause ? scaled : pause);
        }

        if (run.IsRunning && time >= nextUnread) CheckPendingReload();
    }

    // HAProxy cannot report its configuration, and the files may be edited later.
    private void KeepLoadedText(HaproxySettings of)
    {
        var (_, _, check, loaded) = state.Current;
        if (loaded is null || loaded == loadedText?.Hash || loaded != check?.Hash) return;
        var text = HaproxyFiles.ReadText(of.Config);
        if (!check.Files.HaveChanged) loadedText = new(loaded, text);
    }

    // A virtual IP may arrive at any moment, and its clients must get the configuration that is on disk.
    private void CheckPendingReload()
    {
        var (run, _, check, loaded) = state.Current;
        var known = run.IsRunning ? check : null;
        var isUnread = known is not null
            && (changedFiles is not null || (known.Hash is not null && known.Hash != loaded));
        var isAtRest = changedFiles is null && known is { Problem: null };
        var now = LoopClocks.Monotonic;
        if (warnedOfUnread && known is not null && !isUnread)
            ReportUnread(HaproxyFileMessages.HaproxyReloadNoLongerPending(host.Id, host.Node), ends: true);
        switch (unread.Advise(isUnread, isAtRest, host.Context.Turn(host.Id), now))
        {
            case UnreadFilesAdvice.Read:
                ReadUnread(known);
                break;
            case UnreadFilesAdvice.Report:
                ReportUnread(HaproxyFileMessages.HaproxyReloadPending(host.Id, host.Node), ends: false);
                break;
            case UnreadFilesAdvice.None:
                break;
        }

        nextUnread = LoopClocks.Monotonic + (unread.IsOpen ? PendingReloadPollInterval : FilePollInterval);
    }

    private void ReadUnread(HaproxyFilesCheck? known)
    {
        if (operations.ReloadIfIdle(known) is not { } reload) return;
        var refusal = reload.IsHealthy ? null : reload.Result.Output;

        unread.Tried(LoopClocks.Monotonic);
        changedFiles = null;
        if (refusal is null)
        {
            host.Post(EventKind.ServiceReloaded, EventSeverity.Info,
                HaproxyFileMessages.HaproxyReloadedAutomatically(host.Id, host.Node));
        }
        else if (refusal != reportedFailure)
        {
            ReportUnread(HaproxyFileMessages.HaproxyAutomaticReloadFailed(host.Id, host.Node, refusal), ends: false);
        }

        reportedFailure = refusal ?? "";
    }

    private void CheckNameServers(HaproxySettings of)
    {
        var (run, _, check, loaded) = state.Current;
        nameServers.Poll(of, run.IsRunning);
        // The reload must not put an administrator's pending edit into effect.
        if (!nameServers.HaveChanged || !run.IsRunning || check is not { StillGood: true } || check.Hash != loaded
            || operations.ReloadIfIdle(check) is not { } reload) return;
        nameServers.HaveChanged = false;
        host.Post(EventKind.ServiceReloaded, reload.IsHealthy ? EventSeverity.Info : EventSeverity.Warning,
            reload.IsHealthy ? HaproxyFileMessages.HaproxyReloadedForNameServers(host.Id, host.Node)
                : HaproxyFileMessages.HaproxyAutomaticReloadFailed(host.Id, host.Node, reload.Result.Output));
    }

    // Runs after each validation, because certificates expire without a file change.
    private void CheckCertificates()
    {
        var known = state.Current.Check;
        if (known is null || ReferenceEquals(known, certificatesOf)) return;
        certificatesOf = known;
        var now = DateTimeOffset.UtcNow;
        // Managed certificates have their own warning, which knows about renewals.
        var unmanaged = known.Files.Certificates.RemoveAll(state.Settings.Generated.Contains);
        var ending = CertificateEnds.Find(known.Files with { Certificates = unmanaged }, now);
        var before = EndingCertificates;
        EndingCertificates = ending;
        var node = host.Node;
        // A certificate that was replaced by another short-lived one ends its warning and gets a new one.
        foreach (var renewed in before.Except(ending))
            Report(
                renewed.Path, HaproxyFileMessages.HaproxyCertificateReplaced(host.Id, node, renewed.Path), ends: true);
        foreach (var certificate in certificates.TakeUnreported(ending, now))
        {
            Report(certificate.Path, HaproxyFileMessages.HaproxyCertificateExpiring(
                host.Id, node, certificate.Path, certificate.Name, CertificateEnds.Validity(certificate, now)),
                ends: false);
        }
    }

    private void ReportUnread(Message message, bool ends)
    {
        warnedOfUnread = !ends;
        Report("unreadFiles", message, ends);
    }

    private void Report(string about, Message message, bool ends) =>
        host.Context.Post(FindingHistory.Event(host.Id, $"{host.Node} {about}", message, ends));

    private void WarnOfUnreadDirectory(HaproxySettings of)
    {
        var ignored = of.Unit is null ? UnreadDirectory.FindFile(of.Config) : null;
        if (warnedOfDirectory == ignored.HasValue) return;
        warnedOfDirectory = ignored.HasValue;
        if (ignored is { } file)
        {
            host.Post(EventKind.ConfigurationWarning, EventSeverity.Warning, HaproxyFileMessages.HaproxyFileIgnored(
                host.Id, host.Node, file.Path, $"{of.Config} {file.Directory}"));
        }
        else
        {
            host.Post(EventKind.ConfigurationMended, EventSeverity.Info,
                HaproxyFileMessages.HaproxyNoFileIgnored(host.Id, host.Node));
        }
    }

    // A file that is being written is validated once it is stable.
    private void CheckFiles(HaproxySettings of)
    {
        var (run, _, known, _) = state.Current;
        if (known is { Files.HaveChanged: true })
        {
            var files = host.FindFiles(of);
            var atRest = files.IsSameAs(changedFiles);
            changedFiles = files;
            if (!atRest) return;
        }
        else if (known is not null && DateTimeOffset.UtcNow - known.At is var age && age >= TimeSpan.Zero
            && age < (known.Problem is null ? ValidationInterval
                : run.IsRunning ? InvalidAndRunningInterval : InvalidAndStoppedInterval))
        {
            changedFiles = null;
            state.Refresh();
            return;
        }

        changedFiles = null;
        // A rollout that has ended meanwhile has recorded newer files.
        if (operations.RefreshCommand(of) is { } now && Validate(now) is var found
            && ReferenceEquals(state.Current.Check ?? known, known)) state.Checked(now, found);
        host.EndOwnCall();
    }

    // `haproxy -c` binds nothing, and `systemctl reload` succeeds even if HAProxy then cannot.
    private HaproxyFilesCheck Validate(HaproxySettings of)
    {
        var check = host.Control(of).Check(host.OwnCall(HaproxyHost.MaxCheck));
        var (run, _, _, loaded) = state.Current;
        return run.IsRunning && check.Problem is null && check.Hash != loaded && !operations.IsReloading
            && BindProbe.FindProblem(of.Config, host.EnvironmentOf(of), run.Worker) is { } unbound
            ? check with { Problem = OperationResult.Failed(unbound) } : check;
    }

    private sealed record KeptText(string Hash, HaproxyContent Text);
}
