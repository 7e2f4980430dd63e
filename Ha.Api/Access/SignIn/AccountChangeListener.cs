using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>
/// The service's side of <c>ha-api user</c>. It confirms a change on this node by deleting its file, and one from
/// another node by returning the message.
/// </summary>
internal sealed class AccountChangeListener(
    AccountStore accounts, AuditLog audit, AgentClient agent, ApiOptions options, ILogger<AccountChangeListener> log)
    : BackgroundService
{
    private readonly HashSet<string> audited = [];
    private bool faultLogged;

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(PeerTopics.AccountChange, ConfirmAsync, ApplyPending, stoppingToken);

    private void ApplyPending() => Try(() =>
    {
        foreach (var file in AccountChange.Pending(options)) Try(() => Apply(file));
    });

    // On a full disk the file stays, so that the change survives a restart.
    private void Apply(string file)
    {
        var change = AccountChange.Parse(File.ReadAllText(file));
        var before = accounts.Find(change.Account.Id);
        var isStored = accounts.Apply(new([change.Account], []));
        if (audited.Add(file))
        {
            var note = new AuditNote();
            AuditAccounts.Record(note, before, change.Account);
            if (change.Changes is { } known)
            {
                note.Changes.Clear();
                note.Changes.AddRange(known);
            }

            audit.NoteCommand(change.Command, note);
        }

        if (!isStored) return;
        File.Delete(file);
        audited.Remove(file);
    }

    private void Try(Action access)
    {
        try
        {
            access();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            if (!faultLogged) log.AccountChangeUnreadable(options.OwnDirectory, error.Message);
            faultLogged = true;
        }
    }

    private async Task ConfirmAsync(PeerMessage request, CancellationToken cancel)
    {
        if (!accounts.Apply(new([AccountChange.Parse(request.Text).Account], []))) return;
        await agent.SendToPeersAsync(request with { Topic = PeerTopics.AccountChanged.Name }, cancel);
    }
}
