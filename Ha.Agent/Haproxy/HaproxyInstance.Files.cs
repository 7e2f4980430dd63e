using Ha.Agent.Loop;
using Ha.Core.Contracts;
using Ha.Core.Inputs;
using Ha.Core.Time;

namespace Ha.Agent.Haproxy;

/// <summary>What its own thread does about its files besides checking them.</summary>
internal sealed partial class HaproxyInstance
{
    private static readonly TimeSpan BetweenLooksAtUnread = TimeSpan.FromMilliseconds(250);

    private readonly UnreadFiles unread = new();
    private readonly CertificateEnds certificates = new();
    private HaproxyFilesCheck? certificatesOf;
    private MonotonicTime nextUnread;
    private string toldRefusal = "";
    private bool warnedOfDirectory;

    // An address may come at any moment, and then its clients shall meet what the files say.
    private void LookAtUnread()
    {
        HaproxyFilesCheck? known;
        string? loaded;
        lock (gate) (known, loaded) = (life.IsRunning ? configuration : null, loadedHash);
        var isUnread = known is not null
            && (changedFiles is not null || (known.Hash is not null && known.Hash != loaded));
        var isAtRest = changedFiles is null && known is { Problem: null };
        var now = LoopClocks.Monotonic;
        switch (unread.Look(isUnread, isAtRest, surroundings.Turn(id), now))
        {
            case UnreadFilesAdvice.Read:
                ReadUnread(known);
                break;
            case UnreadFilesAdvice.Tell:
                Tell(EventKind.ConfigurationWarning, EventSeverity.Warning, "has not read its files since they have "
                    + $"changed, but will when it is started anew: 'ha-agent haproxy reload --resource {id}' there has "
                    + "it read them now");
                break;
            case UnreadFilesAdvice.None:
                break;
        }

        nextUnread = LoopClocks.Monotonic + (unread.IsOpen ? BetweenLooksAtUnread : BetweenLooksAtFiles);
    }

    private void ReadUnread(HaproxyFilesCheck? known)
    {
        // Whoever is at it right now may have it read them as well.
        if (!operations.TryEnter()) return;
        string? refusal;
        try
        {
            refusal = ReloadNow(known) is { IsWell: false } failed ? failed.Result.Output : null;
        }
        finally
        {
            operations.Exit();
        }

        unread.Tried(LoopClocks.Monotonic);
        changedFiles = null;
        if (refusal is null)
        {
            Tell(EventKind.ServiceReloaded, EventSeverity.Info, "has read its files, which had changed while it waited "
                + "for its turn");
        }
        else if (refusal != toldRefusal)
        {
            Tell(EventKind.ConfigurationWarning, EventSeverity.Warning, "could not read its files, which have changed: "
                + refusal.TrimEnd('.'));
        }

        toldRefusal = refusal ?? "";
    }

    // With each check: time goes on though no file changes.
    private void LookAtCertificates()
    {
        HaproxyFilesCheck? known;
        lock (gate) known = configuration;
        if (known is null || ReferenceEquals(known, certificatesOf)) return;
        certificatesOf = known;
        var now = DateTimeOffset.UtcNow;
        var ending = CertificateEnds.Find(known.Files, now);
        lock (gate) endingCertificates = ending;
        foreach (var one in certificates.Tell(ending, now))
        {
            Post(EventKind.ConfigurationWarning, EventSeverity.Warning,
                CertificateEnds.Sentence(one, now, $" of HAProxy {id} on {surroundings.Node}"));
        }
    }

    private void WarnOfUnreadDirectory(HaproxySettings of)
    {
        var finding = UnreadDirectory.Find(id, of.Config);
        if (warnedOfDirectory == (finding is not null)) return;
        warnedOfDirectory = finding is not null;
        if (finding is not null) Post(EventKind.ConfigurationWarning, EventSeverity.Warning, finding.ToString());
        else Tell(EventKind.ConfigurationMended, EventSeverity.Info, "has no unread file in conf.d any more");
    }

    private void Tell(EventKind kind, EventSeverity severity, string what) =>
        Post(kind, severity, $"HAProxy {id} on {surroundings.Node} {what}");

    private void Post(EventKind kind, EventSeverity severity, string sentence) => surroundings.Post(
        new ShellReported { Kind = kind, Severity = severity, Subject = id, Sentence = sentence });
}
