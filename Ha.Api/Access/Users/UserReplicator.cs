using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>Users belong to the cluster: a token that one node issues is valid on all.</summary>
internal sealed class UserReplicator(
    UserStore people, AgentClient agent, TimeProvider clock, ILogger<UserReplicator> log)
    : RecordReplicator<UserRecord>(agent, PeerTopics.UserRecords, clock)
{
    private static readonly LegacyUser Placeholder = new("p-request", "", "", "", 0, 0);

    // An older node replies only to a list that differs from its own, and its own never has an id twice.
    protected override PeerMessage LegacyRequest { get; } =
        PeerTopics.LegacyUsers.Message(Serialize(new([Placeholder, Placeholder], Asks: true)));

    protected override Replica<UserRecord> Read() => people.All;

    protected override bool Merge(Replica<UserRecord> theirs) => people.Merge(theirs);

    protected override void RetryWrite()
    {
        if (people.IsUnsaved) people.Merge(new([], []));
    }

    protected override string? MergeLegacy(string list)
    {
        if (JsonSerializer.Deserialize(list, ApiJson.Shared.LegacyUsers) is not { People.IsDefault: false } received)
            return null;
        var theirs = received.People.RemoveAll(static user => user.Id == Placeholder.Id);
        if (people.MergeLegacy(theirs)) Announce();
        var own = people.All.Records;
        ImmutableArray<LegacyUser> corrections =
        [
            .. own.Select(static user => user.ToLegacy())
                .Where(user => theirs.FirstOrDefault(other => other.Id == user.Id)?.Differs(user) ?? true),
            .. theirs.Where(user => !user.IsRemoved && own.All(other => other.Id != user.Id))
                .Select(static user => user with { Sha256 = "", ChangedAt = user.ChangedAt + 1 }),
        ];
        return corrections.IsEmpty ? null : Serialize(new(corrections));
    }

    protected override void HeldUp(string reason) => log.PeopleHeldUp(reason);

    private static string Serialize(LegacyUsers users) => JsonSerializer.Serialize(users, ApiJson.Shared.LegacyUsers);
}
