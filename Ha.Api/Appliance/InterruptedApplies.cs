using Ha.Api.Access.Audit;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>Ends the documents whose node, agent or ha-api failed while they were applied.</summary>
internal sealed class InterruptedApplies(
    AgentClient agent, PendingApplies pending, ApplianceDocuments documents, AuditLog audit) : BackgroundService
{
    /// <summary>A view must last this long, so that the node has the changes that it has missed.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    public async Task ConcludeAsync()
    {
        foreach (var apply in pending.Interrupted())
        {
            var note = new AuditNote { Target = AuditTargets.Cluster(agent.State.Snapshot) };
            var rejection = await documents.ResumeAsync(apply, note);
            if (rejection is { Kind: ChangeRejectionKind.Unavailable, IsActive: not true }) continue;

            pending.Delete(apply.Id);
            note.Reason = rejection?.Detail ?? apply.Options.Reason;
            foreach (var part in note.Parts) audit.NoteOwn(apply.Actor, "Apply an interrupted document", part);
            audit.NoteOwn(apply.Actor, "End an interrupted apply", note,
                rejection?.ToProblem().StatusCode ?? StatusCodes.Status200OK);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (string? last = null; ;)
        {
            await Task.Delay(Polling.UntilNext(PollInterval), stoppingToken);
            var view = agent.State is { Connected: true, Snapshot.View: { } current } ? current.Id : null;
            try
            {
                if (view is not null && view == last) await ConcludeAsync().WaitAsync(stoppingToken);
            }
            catch (Exception error) when (error is AgentUnavailableException || SqliteFault.IsStorageFault(error))
            {
                // The record stays for the next poll.
            }

            last = view;
        }
    }
}
