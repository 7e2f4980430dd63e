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
    // With its removed groups, the record must fit one message between nodes.
    private const int MaxKnownGroups = 48;

    /// <summary>Null if single sign-on is off.</summary>
    public ProviderRecord? Current => All.Records.FirstOrDefault();

    /// <summary>What the provider would be with valid settings. Nothing is stored.</summary>
    public ProviderRecord Preview(SingleSignOnSettings settings, bool fencing)
    {
        var before = Current;
        settings = settings with
        {
            Groups = [.. settings.Groups.Select(group =>
                group with { Limit = LimitRules.After(before?.LimitOf(group.Group), group.Limit) })],
        };
        var same = before?.IsClientOf(settings) == true ? before : null;
        var isKept = same?.Groups.Keys.Union(settings.Groups.Select(group => group.Group)).Count() <= MaxKnownGroups;
        return (isKept ? same! : ProviderRecord.Create(settings.Issuer, settings.ClientId,
                same?.ClientSecret.Value ?? "", ChangeStamp.After(before?.ChangedAt ?? 0, Now)))
            .With(settings, fencing, Node, Now);
    }

    /// <summary>The change that makes a provider the only one, or that turns single sign-on off.</summary>
    public Replica<ProviderRecord> ChangeTo(ProviderRecord? next) =>
        new(next is null ? [] : [next], Current is { } before && before.Id != next?.Id ? [before.Id] : []);

    // Of providers that were set up on both sides of a partition, the later one stays.
    protected override Replica<ProviderRecord> Resolve(Replica<ProviderRecord> merged) => Union(merged, new([],
    [
        .. merged.Records.OrderBy(static provider => provider.CreatedAt).SkipLast(1)
            .Select(static provider => provider.Id),
    ]));
}
