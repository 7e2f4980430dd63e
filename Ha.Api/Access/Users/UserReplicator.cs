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
    protected override Replica<UserRecord> Read() => people.All;

    protected override bool Merge(Replica<UserRecord> theirs) => people.Merge(theirs);

    protected override void RetryWrite()
    {
        if (people.IsUnsaved) people.Merge(new([], []));
    }

    protected override void HeldUp(string reason) => log.PeopleHeldUp(reason);
}
