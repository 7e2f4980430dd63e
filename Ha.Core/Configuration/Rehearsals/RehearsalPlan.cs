using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration.Rehearsals;

/// <summary>What each node tries, to learn whether a change of one HAProxy makes a site worse.</summary>
/// <param name="Ports">The services of the requests, with only what says how to reach them.</param>
/// <param name="HasUserFiles">Whether a file of the user changes, which can also break its own frontends.</param>
public sealed record RehearsalPlan(ImmutableArray<RehearsedRequest> Requests, ImmutableArray<ServiceDefinition> Ports,
    ImmutableArray<ServerTrial> Servers, bool HasUserFiles)
{
    public const int MaxRequests = 300, MaxTrials = 50;

    /// <summary>The services that merely share a port have one set of rules, so a sample stands for them.</summary>
    private const int MaxNeighbours = 16;

    /// <summary>Like <see cref="Ports"/>, for the sites after the change, to which redirects are followed.</summary>
    public ImmutableArray<ServiceDefinition> Targets { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The longest time that the health checks of a service need to find a server up.</summary>
    public TimeSpan CheckTime { get; init; }

    /// <summary>Whether it needs the change installed. Trying servers does not.</summary>
    [JsonIgnore]
    public bool SendsRequests => HasUserFiles || !Requests.IsEmpty;

    /// <param name="before">The services of the HAProxy, with their access lists resolved.</param>
    /// <param name="changesCertificate">Takes the name of a managed certificate.</param>
    /// <returns>Null if the change can affect nothing that exists.</returns>
    public static RehearsalPlan? Of(ImmutableArray<ServiceDefinition> before, ImmutableArray<ServiceDefinition> after,
        bool hasUserFiles, Func<string, bool> changesCertificate)
    {
        var changes = ServiceChange.Between(before, after, includesNewPorts: hasUserFiles);
        var kept = changes.Where(static change => change is { IsEdited: false, TakesOver: false })
            .Select(static change => change.After.Id).ToHashSet();
        var touched = PortsOf(before.Concat(after)
            .Where(service => !kept.Contains(service.Id) || service.Certificates.Any(changesCertificate)));
        var lines = RawLines(before);
        lines.SymmetricExceptWith(RawLines(after));
        var rewritten = lines.Select(static raw => raw.Port).ToHashSet();
        var words = lines.SelectMany(static raw => WordsOf(raw.Line)).Distinct().ToList();
        var (first, neighbours) = (new List<Site>(), new List<Site>());
        foreach (var change in changes.OrderByDescending(static change => change.IsEdited))
        {
            var ports = PortsOf([change.After]);
            var isRewritten = ports.Overlaps(rewritten);
            var isExposed = change.IsEdited || change.TakesOver || hasUserFiles
                || (isRewritten && words.Exists(word => MaySelect(word, change.After)));
            if (isExposed || change.After.Certificates.Any(changesCertificate))
                first.Add(new(change, isExposed || isRewritten));
            else if (isRewritten || ports.Overlaps(touched)) neighbours.Add(new(change, isRewritten));
        }

        var step = (neighbours.Count / MaxNeighbours) + 1;
        var sample = Choose(neighbours.Where((_, index) => index % step == 0), MaxNeighbours);
        var chosen = Choose(first, MaxRequests).Concat(sample).Take(MaxRequests).ToList();
        var plan = new RehearsalPlan([.. chosen.Select(static one => one.Request)],
            PortsOnly(chosen.Select(static one => one.Service).DistinctBy(static service => service.Id)),
            [.. changes.Where(static change => change.IsEdited).SelectMany(ServerTrial.Of).Take(MaxTrials)],
            hasUserFiles);
        if (!plan.SendsRequests) return plan.Servers.IsEmpty ? null : plan;
        return plan with
        {
            Targets = PortsOnly(
                after.Where(static service => service.Mode != ServiceMode.Tcp && ServiceChange.CanBeAsked(service))),
            CheckTime = before.Concat(after).Select(ServiceTimes.ToPassChecks).DefaultIfEmpty().Max(),
        };
    }

    // Each service gets one request before any gets its second.
    private static IEnumerable<(ServiceDefinition Service, RehearsedRequest Request)> Choose(
        IEnumerable<Site> sites, int count) => (
        from site in sites.Take(count)
        from request in site.Change.Requests().Take(count).Index()
        orderby request.Index
        select (site.Change.Before, request.Item with { IsExposed = site.IsExposed })).Take(count);

    private static HashSet<HostPort> PortsOf(IEnumerable<ServiceDefinition> services) =>
        [.. services.SelectMany(ServiceListener.OnTcp).Select(static listener => listener.Address)];

    private static HashSet<(HostPort Port, string Line)> RawLines(IEnumerable<ServiceDefinition> services) =>
    [
        .. from service in services
        from line in service.FrontendLines
        from listener in ServiceListener.OnTcp(service)
        select (listener.Address, line),
    ];

    private static string[] WordsOf(string line) =>
        string.Concat(line.Select(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '/' ? c : ' '))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);

    // The requests differ only in their hosts and paths, so a line treats all alike that neither it nor a file names.
    private static bool MaySelect(string word, ServiceDefinition service) => word is "-f" or "map"
        || word.StartsWith("lua.", StringComparison.Ordinal) || (word.Length > 2 && service.Hosts.Concat(service.Paths)
            .Concat(service.PathRules.Select(static rule => rule.Path))
            .Any(name => name.Contains(word, StringComparison.OrdinalIgnoreCase)));

    // One entry for the services that are reached alike keeps the plan small.
    private static ImmutableArray<ServiceDefinition> PortsOnly(IEnumerable<ServiceDefinition> services) =>
    [
        .. from service in services
        group service by (service.Mode, string.Join(' ', service.Listen), service.Hosts.IsEmpty,
            service.Certificates.IsEmpty, service.RedirectToHttps, service.PlainHttp, service.AcceptProxy,
            service.TrustedProxies?.Networks.FirstOrDefault()) into alike
        let first = alike.First()
        select new ServiceDefinition
        {
            Id = first.Id, Mode = first.Mode, Listen = first.Listen,
            Hosts = [.. alike.SelectMany(static service => service.Hosts)], Certificates = first.Certificates,
            RedirectToHttps = first.RedirectToHttps, PlainHttp = first.PlainHttp, AcceptProxy = first.AcceptProxy,
            TrustedProxies = first.TrustedProxies,
        },
    ];

    private sealed record Site(ServiceChange Change, bool IsExposed);
}
