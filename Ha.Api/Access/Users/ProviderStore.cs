using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>The cluster's OpenID Connect provider.</summary>
internal sealed class ProviderStore(
    ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<ProviderStore> log)
    : StoredReplica<ProviderRecord>(
        PeerTopics.SingleSignOn, options.OwnFile("single-sign-on.json"), agent, clock, log)
{
    /// <summary>Null if single sign-on is off.</summary>
    public ProviderRecord? Current => All.Records.FirstOrDefault();

    // Of providers that were set up on both sides of a partition, the later one stays.
    protected override Replica<ProviderRecord> Resolve(Replica<ProviderRecord> merged) => Union(merged, new([],
    [
        .. merged.Records.OrderBy(static provider => provider.CreatedAt).SkipLast(1)
            .Select(static provider => provider.Id),
    ]));
}
