using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;

namespace Ha.Api.Access.SignIn;

/// <summary>
/// Signs out a user whom the provider no longer confirms, or who has left a group. A refresh token may work only once,
/// so each node waits longer than the one before it in ha.cf, and acts only if that one has not.
/// </summary>
internal sealed class ProviderRechecks(ProviderSessionStore sessions, ProviderStore providers, ProviderClient client,
    SignOutStore signOuts, AuditLog audit, AgentClient agent, TimeProvider clock, ILogger<ProviderRechecks> log)
    : BackgroundService
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    // Also the wait after a start, in which the peers supply the present refresh tokens.
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);

    /// <param name="now">Microseconds since 1970.</param>
    public async Task RecheckDueAsync(long now, CancellationToken cancel)
    {
        var rank = agent.State.Snapshot?.Nodes.TakeWhile(static node => !node.IsLocal).Count() ?? 0;
        var age = (Interval + (2 * rank * PollInterval)).TotalMicroseconds;
        foreach (var id in sessions.Open.Select(static session => session.Id))
        {
            // A stamp in the future is from a wrong clock, which must not put off the check.
            if (sessions.Find(id) is not { } session || Math.Abs(now - session.CheckedAt) < age
                || providers.Find(session.Provider) is not { } provider) continue;
            try
            {
                await RecheckAsync(provider, session, now, cancel);
            }
            catch (ProviderException error) when (error.IsUnavailable)
            {
                // Operators need their sessions most during an outage, which may include the provider.
                log.ProviderUnavailable(provider.Issuer, error.Message);
            }
            catch (ProviderException error)
            {
                End(session, error.Message + (session.Grant.IsRefreshToken ? ""
                    : " The provider issued no refresh token; add offline_access to the scopes for longer sessions."));
            }
        }

        // Erases the tokens of ended sessions.
        if (sessions.Open.Length < sessions.All.Records.Length) sessions.Apply(new([], []));
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(PollInterval, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken)) await RecheckDueAsync(sessions.Now, stoppingToken);
    }

    private async Task RecheckAsync(
        ProviderRecord provider, ProviderSession session, long now, CancellationToken cancel)
    {
        var groups = await client.RecheckAsync(provider, session.Grant, Keep, cancel);
        if (groups is { } present && session.Groups.Except(present, StringComparer.Ordinal).ToList() is [_, ..] left)
            End(session, $"The provider no longer names these groups of the user: {string.Join(", ", left)}");
        else Keep(session.Grant);

        void Keep(ProviderGrant grant)
        {
            session = session with { Grant = grant, CheckedAt = ChangeStamp.After(session.CheckedAt, now) };
            sessions.Apply(new([session], []));
        }
    }

    // The actor is not the user, whose own sign-outs could otherwise use up the limit.
    private void End(ProviderSession session, string reason)
    {
        if (!signOuts.Add(session.Id, $"provider of {session.Name}")) return;
        audit.NoteOwn("(single sign-on)", "End a session",
            new() { Target = AuditTargets.User(session.Name, session.Grant.Subject), Reason = reason });
    }
}
