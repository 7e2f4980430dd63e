using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Access.SignIn;

/// <summary>The service's side of <c>ha-api user</c>.</summary>
internal sealed class AccountChangeListener(
    AccountStore accounts, AuditLog audit, AgentClient agent, ApiOptions options, ILogger<AccountChangeListener> log)
    : CommandListener(AccountChange.Channel, audit, agent, options, log)
{
    protected override (string Command, AuditNote Note) Describe(string text)
    {
        var (change, note) = (AccountChange.Parse(text), new AuditNote());
        AuditAccounts.Record(note, accounts.Find(change.Account.Id), change.Account);
        if (change.Changes is { } known)
        {
            note.Changes.Clear();
            note.Changes.AddRange(known);
        }

        return (change.Command, note);
    }

    protected override bool Apply(string text) => accounts.Apply(new([AccountChange.Parse(text).Account], []));
}
