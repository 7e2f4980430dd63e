using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>What a node needs to ask the provider about a user again.</summary>
/// <param name="Token">The refresh token, or else the access token; null if the provider issued neither.</param>
/// <param name="HadGroupsInIdToken">Whether the sign-in needed no UserInfo request.</param>
internal sealed record ProviderGrant(string Subject, string? Token, bool IsRefreshToken, bool HadGroupsInIdToken);

/// <summary>An open session of a provider's user. The copy of the later check wins.</summary>
/// <param name="Id">The id of the session.</param>
/// <param name="Provider">The id of the <see cref="ProviderRecord"/>.</param>
/// <param name="Groups">The mapped groups that the session's token names.</param>
/// <param name="CheckedAt">Stamp of the sign-in or of the last check.</param>
/// <param name="ExpiresAt">Microseconds since 1970.</param>
internal sealed record ProviderSession(string Id, string Provider, string Name, ImmutableArray<string> Groups,
    ProviderGrant Grant, long CheckedAt, long ExpiresAt) : IMergeable<ProviderSession>
{
    public ProviderSession Merge(ProviderSession other) =>
        (other.CheckedAt, string.CompareOrdinal(other.Grant.Token, Grant.Token)).CompareTo((CheckedAt, 0)) > 0
            ? other : this;
}

/// <summary>The open sessions of the provider's users, which every node can recheck.</summary>
internal sealed class ProviderSessionStore(
    ApiOptions options, SignOutStore signOuts, AgentClient agent, TimeProvider clock, ILogger<ProviderSessionStore> log)
    : StoredReplica<ProviderSession>(
        PeerTopics.ProviderSessions, options.OwnFile("provider-sessions.json"), agent, clock, log)
{
    public const int MaxPerUser = 100;

    /// <summary>The records of sessions that have neither expired nor been signed out.</summary>
    public ImmutableArray<ProviderSession> Open => Resolve(All).Records;

    protected override Replica<ProviderSession> Resolve(Replica<ProviderSession> merged) => merged with
    {
        Records = merged.Records.RemoveAll(session => session.ExpiresAt <= Now || signOuts.Contains(session.Id)),
    };
}
