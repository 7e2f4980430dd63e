using Ha.Api.Access.Audit;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;

namespace Ha.Api.Appliance;

/// <summary>Ends the documents whose node, agent or ha-api failed, and records the outcome.</summary>
internal sealed class InterruptedApplies(AgentClient agent, ApplianceDocuments documents, AuditLog audit)
    : BackgroundService
{
    /// <summary>A view must last this long, so that the node has the changes that it has missed.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    public async Task ConcludeAsync()
    {
        var note = new AuditNote { Target = AuditTargets.Cluster(agent.State.Snapshot) };
        if (await documents.ResumeAsync(note) is not ({ } apply, var rejection)) return;

        note.Set("outcome", rejection is null ? "applied" : rejection.IsActive == true ? "partial" : "undone");
        note.Reason = rejection?.Detail ?? apply.Reason;
        foreach (var part in note.Parts) audit.NoteOwn(apply.Actor, "Apply an interrupted document", part);
        audit.NoteOwn(apply.Actor, "End an interrupted apply", note,
            rejection?.ToProblem().StatusCode ?? StatusCodes.Status200OK);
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
                // The change stays for the next poll.
            }

            last = view;
        }
    }
}
