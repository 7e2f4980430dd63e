using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Requests;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>Sends requests, given the services of their ports. One result for each. Blocks.</summary>
internal delegate ImmutableArray<UrlObservation> RequestSender(
    IReadOnlyList<UrlRequest> requests, ImmutableArray<ServiceDefinition> ports);

/// <summary>Requests the sites of one HAProxy before and after this node installs a change. Blocks.</summary>
internal sealed class Rehearsal(RehearsalPlan plan, LocalServices host, HaproxyInstance haproxy, RequestSender send)
{
    private const int MaxOwnPorts = 8, Attempts = 3, Controls = 4;
    private const string Loopback = "127.0.0.1";

    /// <summary>Bounds the wait for a neighbour that is slow, and for a peer that does not respond.</summary>
    private static readonly TimeSpan BriefLimit = TimeSpan.FromSeconds(1);

    /// <summary>HAProxy closes a connection that it rejects, or for which it has no server, within this time.</summary>
    private static readonly TimeSpan Hold = TimeSpan.FromMilliseconds(100);

    private readonly HaproxyEntrances frontends =
        new(string.Join(' ', haproxy.Settings.UserPaths), haproxy.Settings.EnvironmentWith(host.Environment));

    private readonly HealthRehearsal health = new(haproxy.Status, plan.CheckTime);
    private readonly RedirectTargets targets = new(plan.Targets);
    private List<Probe> probes = [];

    private enum Pass
    {
        Baseline,
        Quick,

        /// <summary>The node's authorities matter only if a certificate has another one than before.</summary>
        WithTrust,
    }

    /// <summary>The evidence against what is certain to break, if it serves now.</summary>
    public IEnumerable<string> FindForeseen() => Baseline(plan.Requests
        .Where(static request => request.Foreseen is not null).Select(request => new Probe(request, host.Node)))
        .Select(static probe => probe.Request.Foreseen!);

    /// <summary>Records what serves before the installation.</summary>
    /// <param name="isActive">Whether the clients come to this node, so that the virtual IP is asked too.</param>
    public void Begin(bool isActive)
    {
        var remote = plan.Requests.Where(request => isActive && request.Client is null)
            .Take(RequestProcess.MaxRequests);
        probes = Baseline(plan.Requests.Select(request => new Probe(request, host.Node))
            .Concat(remote.Select(static request => new Probe(request, Node: null)))
            .Concat(OwnPorts().Take(MaxOwnPorts).Select(OfOwnPort)));
        health.Begin();
    }

    /// <summary>After the installation: whether any request gets a worse response at every attempt.</summary>
    public bool FindsWorse()
    {
        var ports = OwnPorts().ToHashSet();
        probes.RemoveAll(probe => probe.OwnPort is { } port && !ports.Contains(port));
        probes = [.. Compare(Pass.Quick).Where(IsWorse)];
        if (probes.Count > 0) health.AwaitNames();
        for (var attempt = 1; attempt < Attempts && probes.Count > 0; attempt++)
            probes = [.. Compare(Pass.WithTrust).Where(IsWorse).Take(RequestProcess.MaxRequests)];

        // The user's own frontend may respond with an error on purpose, which no backend counts.
        if (probes.Exists(static probe => probe.OwnPort is not null) && !haproxy.Status().Backends.Any(static backend =>
            backend.Traffic.Retries + backend.Traffic.ConnectionErrors + backend.Traffic.ResponseErrors > 0))
            probes.RemoveAll(static probe => probe.OwnPort is not null);
        return (plan.HasUserFiles && health.FindsWorse()) || probes.Count > 0;
    }

    /// <summary>
    /// After the return to the previous files: the evidence of the requests that are steadily served again. The others
    /// fail for a reason of their own.
    /// </summary>
    public List<string> Confirm()
    {
        var checks = health.Confirm();
        health.AwaitNames();
        for (var control = 0; control < Controls && probes.Count > 0; control++)
            probes = [.. probes.Zip(Compare(Pass.Quick)).Where(static two => !IsWorse(two.Second)).Select(Earlier)];
        return [.. probes.Select(static probe => probe.Evidence!.Text), .. checks];

        static Probe Earlier((Probe First, Probe Second) two) => two.First;
    }

    private static bool IsWorse(Probe probe) => probe.Evidence is not null;

    private static (string, string, string?, string?) KeyOf(Probe probe) =>
        (probe.Request.Url, probe.Request.Address, probe.Request.Client, probe.Node);

    private static UrlObservation AskOwn(int port, TimeSpan limit) =>
        HttpText.StatusOf(CheckRequest.Send(new(Loopback, port, "/"), limit).Text) is int status and > 0
            ? new() { Sight = Sight.Served, Status = status }
            : new() { Sight = Sight.Failed, Cause = UrlRequestMessages.SentClosed().Text };

    // The user's file is its own statement of redirects and admission.
    private Probe OfOwnPort(int port) => new(new($"http://{Loopback}:{port}/", Loopback)
    {
        IsExposed = true, Stated = StatedChanges.Access | StatedChanges.Redirect | StatedChanges.Application,
    }, host.Node) { OwnPort = port };

    private IEnumerable<int> OwnPorts() => !plan.HasUserFiles ? [] : frontends.PortsOf(IPAddress.Loopback)
        .Where(static port => port is { IsHttp: true, HasDefaultRoute: true, DropsFrequentClients: false })
        .Select(static port => port.Number).Distinct();

    private List<Probe> Baseline(IEnumerable<Probe> all) => [.. Visit([.. all], Pass.Baseline)
        .Where(static one => ResponseComparison.Serves(one.Seen[0]))
        .Select(static one => one.Probe with { Before = one.Seen })];

    private IEnumerable<Probe> Compare(Pass pass) => Visit(probes, pass).Select(static one => one.Probe with
    {
        Evidence = ResponseComparison.FindWorse(one.Probe.Request, one.Probe.Before, one.Seen),
    });

    // Each URL is requested once, however many redirects lead to it.
    private List<(Probe Probe, List<UrlObservation> Seen)> Visit(List<Probe> asked, Pass pass)
    {
        var visits = asked.ConvertAll(static probe => (Probe: probe, Seen: new List<UrlObservation>()));
        var known = new Dictionary<(string, string, string?, string?), UrlObservation>();
        var open = visits;
        for (var hop = 0; hop <= RedirectTargets.MaxRedirects && open.Count > 0; hop++)
        {
            var next = open.Select(static one => one.Probe).ExceptBy(known.Keys, KeyOf).ToList();
            foreach (var (probe, seen) in next.Zip(Ask(next, pass))) known[KeyOf(probe)] = seen;
            foreach (var (probe, seen) in open) seen.Add(known[KeyOf(probe)]);
            open =
            [
                .. from one in open
                where one.Probe.Request.IsExposed
                let request = targets.Follow(one.Probe.Request, one.Seen[^1])
                where request is not null
                select (one.Probe with { Request = request }, one.Seen),
            ];
        }

        return visits;
    }

    // The order of the results is that of the probes, in which the user's own frontends are last.
    private IEnumerable<UrlObservation> Ask(List<Probe> asked, Pass pass)
    {
        var requests = asked.Where(static probe => probe.OwnPort is null).Select(probe =>
            new UrlRequest(probe.Request.Url, probe.Request.Address, probe.Node, probe.Request.Client)
            {
                Limit = LimitOf(probe), Hold = Hold, IgnoresTrust = pass != Pass.WithTrust,
            }).ToList();
        var seen = requests.Count == 0 ? [] : send(requests, [.. plan.Ports, .. plan.Targets]);
        return seen.Concat(asked.Skip(requests.Count).Select(probe => AskOwn(probe.OwnPort!.Value, LimitOf(probe))));

        TimeSpan LimitOf(Probe probe) =>
            pass != Pass.Baseline || probe is { Request.IsExposed: true, Node: not null, OwnPort: null }
                ? RequestAttempt.Limit : BriefLimit;
    }

    /// <param name="Node">Null for a request through the virtual IP.</param>
    private sealed record Probe(RehearsedRequest Request, string? Node)
    {
        /// <summary>The port of a frontend in the user's files.</summary>
        public int? OwnPort { get; init; }

        public List<UrlObservation> Before { get; init; } = [];

        public Message? Evidence { get; init; }
    }
}
