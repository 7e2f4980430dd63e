using Ha.Api.Access.Audit;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>
/// The service's side of a <see cref="CommandChannel"/>. It confirms a change on this node by deleting its file, and
/// one from another node by returning the message.
/// </summary>
internal abstract class CommandListener(
    CommandChannel channel, AuditLog audit, AgentClient agent, ApiOptions options, ILogger log) : BackgroundService
{
    private readonly HashSet<string> audited = [];
    private bool faultLogged;

    /// <summary>The audit log's entry for a change that is about to be applied.</summary>
    /// <exception cref="JsonException">The text is not a change.</exception>
    protected abstract (string Command, AuditNote Note) Describe(string text);

    /// <summary>Applies a change; false if it is not stored yet.</summary>
    /// <exception cref="JsonException">The text is not a change.</exception>
    protected abstract bool Apply(string text);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(channel.Request, ConfirmAsync, ApplyPending, stoppingToken);

    private void ApplyPending() => Try(() =>
    {
        foreach (var file in channel.Pending(options)) Try(() => ApplyFile(file));
    });

    // On a full disk the file stays, so that the change survives a restart.
    private void ApplyFile(string file)
    {
        var text = File.ReadAllText(file);
        var (command, note) = Describe(text);
        var isStored = Apply(text);
        if (audited.Add(file)) audit.NoteCommand(command, note);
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
            if (!faultLogged) log.CommandUnreadable(error.Message, channel.Request.Name, options.OwnDirectory);
            faultLogged = true;
        }
    }

    private async Task ConfirmAsync(PeerMessage request, CancellationToken cancel)
    {
        if (Apply(request.Text))
            await agent.SendToPeersAsync(request with { Topic = channel.Confirmation.Name }, cancel);
    }
}
