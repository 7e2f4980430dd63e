namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Finds who gains access by a change. It compares what each port, host name and path admits before and after, so the
/// setting that has caused a difference does not matter.
/// </summary>
/// <param name="knownHashes">The password hashes that the present or an earlier configuration has.</param>
public sealed class AccessGains(AccessReview before, AccessReview after, IReadOnlySet<string> knownHashes)
{
    private readonly List<string> changed = [.. after.ChangedSince(before)];

    private HashSet<string?> Encrypted => field ??=
        [.. before.Services.Where(static service => !ServiceWarnings.IsUnencrypted(service)).SelectMany(HashesOf)];

    public IEnumerable<ChangeRisk> Find() => OfRoutes()
        .Concat(changed.SelectMany(id => after.ExposuresSince(before, id)))
        .Concat(changed.Select(after.ServiceOf).OfType<ServiceDefinition>().SelectMany(OfWeakProtection)).Distinct();

    /// <summary>The host names or addresses of a service, for a message.</summary>
    public static string SitesOf(ServiceDefinition service) =>
        NameList.Of(service.Hosts.IsEmpty ? service.Listen : service.Hosts).Text;

    private static IEnumerable<string?> HashesOf(ServiceDefinition service) => PasswordHashes.UserLists([service])
        .SelectMany(static list => list.Users, static (_, user) => user.PasswordHash);

    private IEnumerable<ChangeRisk> OfRoutes() =>
        from pair in Comparisons().GroupBy(static one => (one.Old, one.Next), static one => one.Site)
        from gain in pair.Key.Next.Admission.GainsOver(pair.Key.Old.Admission, knownHashes)
        from site in pair
        group site by (pair.Key.Next.Service.Id, Gain: gain) into sites
        let gain = sites.Key.Gain
        let what = NameList.Of([.. sites.Distinct()]).Text
        select new ChangeRisk(gain.Kind, $"services/{sites.Key.Id}", gain.Who, what,
            $"Service {sites.Key.Id}: {gain.Who} can use {what}{gain.How}.")
        {
            NeedsConfirmation = gain.NeedsConfirmation,
        };

    // Routing changes only at a configured host name or prefix, so these stand for all requests.
    private IEnumerable<(Entrance Old, Entrance Next, string Site)> Comparisons()
    {
        var ids = changed.ToHashSet(StringComparer.Ordinal);
        return from port in changed.SelectMany(id => before.PortsOf(id).Concat(after.PortsOf(id))).Distinct()
            from host in before.HostsOn(port).Union(after.HostsOn(port))
            from path in before.PrefixesOf(port, host).Union(after.PrefixesOf(port, host))
            let next = after.Serving(port, host, path)
            where next is { IsRedirect: false }
            // The same change may have moved the service to this port, name or path.
            from old in new[] { before.Serving(port, host, path), Moved(port, host, path, next) }.OfType<Entrance>()
            where ids.Contains(old.Service.Id) || ids.Contains(next.Service.Id)
            select (old, next, Entrance.Show(port.Address, host, path));

        Entrance? Moved(AccessReview.Port port, string host, string path, Entrance next) =>
            ids.Contains(next.Service.Id) && path == next.Prefix && next.Hosts.Contains(host)
            && before.Serving(port, host, path)?.Service.Id != next.Service.Id
            && !before.Routes(next.Service.Id, port, host, path) ? before.Counterpart(next) : null;
    }

    // A protection with a gap still narrows a site that had none, so then it is only a warning.
    private IEnumerable<ChangeRisk> OfWeakProtection(ServiceDefinition service)
    {
        var (old, subject, sites) = (before.ServiceOf(service.Id), $"services/{service.Id}", SitesOf(service));
        if (old is null && ServiceWarnings.FindAllowedProxy(service) is { } proxy)
            yield return new(RiskKind.Proxies, subject, $"clients of {proxy}", sites, ServiceWarnings.OfProxy(proxy));
        if (!ServiceWarnings.IsUnencrypted(service) || HashesOf(service).ToList() is not [_, ..] hashes) yield break;

        if (old is null || !ServiceWarnings.IsUnencrypted(old) || hashes.Except(HashesOf(old)).Any(Encrypted.Contains))
        {
            yield return new(RiskKind.UnencryptedPasswords, subject, "anyone who can read the traffic", sites,
                ServiceWarnings.OfPasswords(service));
        }
    }
}
