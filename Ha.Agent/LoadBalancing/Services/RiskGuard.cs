using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Lists the risks of each change of the configuration that a user submits. The node that accepts the change runs it,
/// so the coordinator's release does not matter. It blocks while it asks authentication servers and the API.
/// </summary>
internal sealed class RiskGuard(ServiceHost host, ServiceGenerator files)
{
    private const int MaxRisks = 100;

    /// <summary>Asking a server can take seconds.</summary>
    private const int MaxAsked = 3;

    /// <summary>Each site lengthens the search of the request log.</summary>
    private const int MaxCounted = 20;

    private ConfigurationHistory History => host.Configurations()?.History ?? ConfigurationHistory.Empty;

    public RiskReview Review(ConfigurationDocument present, ConfigurationDocument next) =>
        Listed(present, OfRemovals(present, next).Concat(Compare(present, next, isRollback: false)));

    /// <summary>Decides as <see cref="Review(ConfigurationDocument, ConfigurationDocument)"/>, but faster.</summary>
    public RiskReview ReviewWithoutRemovals(ConfigurationDocument present, ConfigurationDocument next) =>
        Listed(present, Compare(present, next, isRollback: false));

    public IEnumerable<ChangeRisk> OfRemovals(ConfigurationDocument present, ConfigurationDocument next)
    {
        if (!ServiceTopology.ServicesDiffer(present, next)) return [];
        var removals = Removals.Between(present, next).Find().ToList();
        var unlogged = present.Services
            .Where(static service => service.Mode == ServiceMode.Forward || service.RequestLog == RequestLogMode.Off)
            .Select(static service => service.Id).ToHashSet(StringComparer.Ordinal);
        var counted = removals.Where(removal => !unlogged.Contains(removal.Service)).Take(MaxCounted).ToList();
        var counts = counted.Count == 0 ? []
            : host.CountRequests([.. counted.Select(static one => new LoggedSite(one.Service, one.Host, one.Path))]);
        return removals.Select(removal => removal.ToRisk(
            counted.IndexOf(removal) is >= 0 and var index && index < counts.Length ? counts[index] : null));
    }

    /// <param name="submitted">The configuration of the command, unless it is a rollback.</param>
    /// <returns>Null if the command changes no configuration, or the engine rejects it anyway.</returns>
    public RiskReview? Review(OperatorCommand command, ConfigurationDocument? submitted)
    {
        if (command.Kind is not (CommandKind.Configure or CommandKind.RollBack)) return null;
        var (own, cluster) = (History.Current?.Document ?? new(), host.Cluster());
        if (cluster?.HasConfigurationConflict != true
            && ConfigurationVersion.TryParse(command.ExpectedVersion ?? "", out var expected)
            && expected != own.Version) return null;
        var present = host.Configurations()?.Sides?.InUse ?? own;
        if (submitted is not null) return Review(present, submitted);
        if (!ConfigurationVersion.TryParse(command.ToVersion ?? "", out var version)) return null;
        if (History.Find(version)?.Document is { } target) return OfRollback(present, target);

        // Other nodes pass on a rollback to a version that they lack.
        return cluster?.View?.Coordinator == host.Node || version > own.Version
            || History.Records.All(static record => record.Document.Services.IsEmpty) ? null : Listed(present,
        [
            Unlisted($"Version {version} is not stored on {host.Node}, so it is unknown whom it admits. A node whose "
                + "'ha-agent config history' has it can list the risks."),
        ]);
    }

    private static ChangeRisk Unlisted(string text) => new(RiskKind.Unlisted, "services", "unknown", "unknown", text);

    private static RiskReview Listed(ConfigurationDocument present, IEnumerable<ChangeRisk> risks)
    {
        var all = risks.OrderByDescending(static risk => risk.NeedsConfirmation).ToImmutableArray();
        return new($"{present.Version}", all.Length <= MaxRisks ? all :
        [
            .. all[..MaxRisks],
            Unlisted($"The change has {all.Length - MaxRisks} more risks.")
                with { NeedsConfirmation = all[MaxRisks].NeedsConfirmation },
        ]);
    }

    private static IEnumerable<string> HashesIn(ConfigurationDocument document) => document.Services
        .SelectMany(AccessRules.In, static (_, entry) => entry.Access)
        .Concat(document.AccessLists.Select(static list => list.Access))
        .SelectMany(static access => access.BasicAuth?.Users ?? []).Select(static user => user.PasswordHash)
        .OfType<string>();

    // A password also returns with a removed site, or in a list that no site uses yet.
    private RiskReview OfRollback(ConfigurationDocument present, ConfigurationDocument target) => Listed(present,
        OfRemovals(present, target).Concat(Compare(present, target, isRollback: true)).Concat(
            from revived in RevivedPassword.In(target, present)
            group revived.User by revived.Place into place
            let users = string.Join(", ", place)
            select new ChangeRisk(RiskKind.EarlierPassword, "services", users, place.Key,
                $"The removed or replaced passwords of {users} in {place.Key} become valid again.")));

    private IEnumerable<ChangeRisk> Compare(ConfigurationDocument present, ConfigurationDocument next, bool isRollback)
    {
        ImmutableArray<string> nodes = [.. (host.Cluster()?.Nodes ?? []).Select(static node => node.Name)];
        return LostProtections.Find(present, next, nodes, isRollback).Concat(OfAccess(present, next));
    }

    private IEnumerable<ChangeRisk> OfAccess(ConfigurationDocument present, ConfigurationDocument proposed)
    {
        if (!ServiceTopology.ServicesDiffer(present, proposed)) return [];
        var (old, next) = (new ServiceTopology(present), new ServiceTopology(proposed));
        var known = History.Records.Select(static record => record.Document).Append(present)
            .SelectMany(HashesIn).ToHashSet(StringComparer.Ordinal);
        return new AccessGains(new(old.Services), new(next.Services), known).Find()
            .Concat(OfOpenAuthentication(old, next));
    }

    private IEnumerable<ChangeRisk> OfOpenAuthentication(ServiceTopology old, ServiceTopology next) =>
        from service in AuthServer.NewIn(next, old).Take(MaxAsked)
        where FileErrors.OrDefault(() => AdmitsEveryone(service, next))
        select new ChangeRisk(RiskKind.ForwardAuth, $"services/{service.Id}", "anyone", AccessGains.SitesOf(service),
            $"The authentication server of {service.Id} admits a request without credentials, so the site would be "
            + "public. Use the URL of its endpoint for proxies.");

    private bool AdmitsEveryone(ServiceDefinition service, ServiceTopology next) =>
        next.HaproxyOf(service) is { } resource && host.Haproxy(resource) is { } haproxy
        && host.Committed(resource) is { } content
        && host.CheckServers(haproxy, AuthServer.Of(service)!.AnonymousCheck, files.ContextOf(next, haproxy, content))
            is [{ Check.Code: >= 200 and < 300 }];
}
