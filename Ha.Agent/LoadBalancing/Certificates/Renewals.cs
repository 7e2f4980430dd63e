using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// Orders the certificates that are due, one at a time and only on the leader, and rolls out each outcome until it is
/// committed. One thread calls <see cref="Step"/>.
/// </summary>
internal sealed class Renewals(CertificateSources sources, IAcmeClient client)
{
    /// <summary>The time between automatic orders. Let's Encrypt allows an account 300 in three hours.</summary>
    public static readonly TimeSpan Spacing = TimeSpan.FromSeconds(40);

    public const string Author = "acme";
    private static readonly TimeSpan FirstRolloutRetry = TimeSpan.FromSeconds(5);

    // By the revision that was ordered: at most one for each certificate.
    private readonly ConcurrentDictionary<Guid, Outcome> uncommitted = new();
    private AcmeOrder? running;
    private bool isCancelled;
    private long? lastStart;

    /// <summary>Why a certificate's last order or its rollout failed. Thread-safe.</summary>
    public string? ProblemOf(StoredCertificate stored) => stored.Acme is not { } record ? null
        : uncommitted.GetValueOrDefault(record.Revision)?.Problem ?? record.Problem;

    /// <summary>Advances the orders and their rollouts, without waiting for either.</summary>
    public void Step(CertificateInventory? inventory)
    {
        if (running is { } order) Supervise(order, inventory);
        foreach (var (revision, outcome) in uncommitted)
        {
            // The revision changes when the outcome is committed, or when a user or another leader supersedes it.
            if (inventory?.Find(outcome.Name)?.Acme?.Revision != revision) uncommitted.TryRemove(revision, out _);
            else uncommitted[revision] = RollOut(inventory, outcome);
        }

        if (running is null && inventory?.Account is { } account && sources.IsLeader()) StartNext(inventory, account);
    }

    private void Supervise(AcmeOrder order, CertificateInventory? inventory)
    {
        if (client.Result is { } result)
        {
            running = null;
            if (isCancelled && result.Pem is null) return;
            uncommitted[order.Record.Revision] = OutcomeOf(order.Name, order.Record, result);
        }
        else if (!sources.IsLeader() || inventory?.Find(order.Name)?.Acme?.Revision != order.Record.Revision)
        {
            isCancelled = true;
            client.Cancel();
        }
    }

    private Outcome OutcomeOf(string name, AcmeRecord ordered, OrderResult result) =>
        new(name, result.Pem, ordered.After(result, sources.Clock.GetUtcNow()),
            $"The order for certificate {name} {(result.Pem is null ? "failed" : "succeeded")}");

    // If the present certificate expires before the order after a rejection, no client is worse off with the new one.
    private bool MayBeRejected(StoredCertificate stored)
    {
        var now = sources.Clock.GetUtcNow();
        return stored.Acme is { IsForced: not true } record
            && RenewalSchedule.NextOrder(stored.Facts, record.After(new(Pem: null), now), now) < stored.Facts.NotAfter;
    }

    private void StartNext(CertificateInventory inventory, AcmeAccount account)
    {
        var now = sources.Clock.GetUtcNow();
        var isSpaced = lastStart is not { } last || sources.Clock.GetElapsedTime(last) >= Spacing;
        var next = inventory.All
            .Where(stored => stored.Acme is { } record && (record.IsRequested || isSpaced)
                && !uncommitted.ContainsKey(record.Revision)
                && RenewalSchedule.NextOrder(stored.Facts, record, now) <= now)
            .MinBy(static stored => (!stored.Acme!.IsRequested, stored.Acme.Failures, stored.Facts.NotAfter));
        if (next?.Acme is not { } due) return;
        if (!new CertificateEdits(inventory).AreChallengeFilesCurrent())
        {
            // Concurrent changes have left them incomplete. Every rollout of a record rewrites them.
            uncommitted[due.Revision] = RollOut(inventory, new(next.Name, null, due with { Revision = Guid.NewGuid() },
                $"Prepare the order for certificate {next.Name}"));
            return;
        }

        (running, isCancelled, lastStart) = (new(next.Name, due, account), false, sources.Clock.GetTimestamp());
        client.Start(running);
    }

    // Any member can submit a change, so a former leader still delivers the certificate that it has obtained.
    private Outcome RollOut(CertificateInventory inventory, Outcome outcome)
    {
        var stored = inventory.Find(outcome.Name)!;
        if (outcome.RolloutId is { } id)
        {
            var rollout = sources.Find(id);
            if (rollout?.State == RolloutState.Running) return outcome;
            // The same certificate would be rejected again, so it counts as a failed order, which has its own schedule.
            if (rollout?.Errors.FirstOrDefault(static error => error.IsRegression == true) is { } worse)
            {
                return OutcomeOf(outcome.Name, stored.Acme!,
                    new(Pem: null, CertificateMessages.CertificateMakesWorse(outcome.Name, worse.Message)));
            }

            return Postpone(outcome, rollout?.Errors is [var first, ..] ? $"{first.Node}: {first.Message}" : null);
        }

        if (sources.Clock.GetElapsedTime(outcome.PostponedAt) < outcome.Delay) return outcome;
        var edits = new CertificateEdits(inventory);
        edits.SetRecord(outcome.Name, outcome.Record);
        if (outcome.Pem is not null) edits.SetPem(outcome.Name, outcome.Pem);
        var result = sources.Submit(edits.ToChange(sources.Blobs, Author, outcome.Reason) with
        {
            IsRehearsed = outcome.Pem is not null && MayBeRejected(stored),
        });
        return result switch
        {
            Rollout started => outcome with { RolloutId = started.Id },
            ChangeRejection rejection => Postpone(outcome, rejection.Detail),
        };
    }

    private Outcome Postpone(Outcome outcome, string? cause) => outcome with
    {
        RolloutId = null, Attempts = outcome.Attempts + 1, PostponedAt = sources.Clock.GetTimestamp(),
        Problem = cause is null ? outcome.Problem
            : outcome.Record.Problem ?? CertificateMessages.CertificateRolloutFailed(cause).Text,
    };

    private sealed record Outcome(string Name, string? Pem, AcmeRecord Record, string Reason)
    {
        public string? RolloutId { get; init; }

        public int Attempts { get; init; }

        public long PostponedAt { get; init; }

        public string? Problem { get; init; }

        public TimeSpan Delay => Attempts == 0 ? TimeSpan.Zero : FirstRolloutRetry * (1 << Math.Min(Attempts - 1, 6));
    }
}
