using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;
using Ha.Lab.Reporting;
using Ha.Lab.Topologies;

namespace Ha.Lab.Troubles;

/// <summary>The cluster that troubles happen to, its client, and what an operator would find wrong with it.</summary>
internal sealed class RingCluster : IDisposable
{
    /// <summary>The loopback port of HAProxy's health check.</summary>
    internal const int CheckPort = 8089;

    private const int DiskMegabytes = 192;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan ProbePace = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan ProbeLife = TimeSpan.FromHours(2);
    private static readonly TimeSpan Answered = TimeSpan.FromMilliseconds(500);
    private readonly HashSet<string> knownWarnings = [];
    private Releases? releases;

    /// <summary>Builds it, starts ha-api and the agents as their units do, and waits until it is stable.</summary>
    internal RingCluster(int nodes, Service service, Topology topology, MachinePauses pauses, bool takesOverEarly)
    {
        (Size, Service) = (nodes, service);
        Cluster = new ReferenceCluster(takesOverEarly ? TimerProfile.Setup : TimerProfile.Fast, nodes,
            service == Service.Warm ? ReferenceHaproxy.Warm : ReferenceHaproxy.Script, DiskMegabytes, topology);
        try
        {
            foreach (var node in Cluster.Nodes) Install(node, takesOverEarly);
            Probe = new Probe(Cluster.Lab, ProbePace, ProbeLife);
            Reports = new ClusterReports(Cluster);
            Reporting = new ReportingRules(Reports, [new(Probe)], pauses);
            // The APIs start first, so that their start does not take the CPU from the first heartbeats.
            foreach (var node in Cluster.Nodes) node.KeepApi();
            Reports.AwaitApis();
            foreach (var node in Cluster.Nodes) node.KeepAgent();
            IReadOnlyList<string> wrong = [];
            LabClock.WaitUntil(() => (wrong = Quickly(firstProbe: true)).Count == 0, WaitTimeout,
                () => "the new cluster did not stabilize: " + string.Join("; ", wrong));
            AwaitProbeResponse();
            knownWarnings = [.. Cluster.Nodes.SelectMany(node => node.Snapshot?.Warnings ?? [])];
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    internal int Size { get; }

    internal Service Service { get; }

    internal ReferenceCluster Cluster { get; }

    internal Probe Probe { get; }

    internal ClusterReports Reports { get; }

    internal ReportingRules Reporting { get; }

    internal bool HasManagedFiles => releases is not null;

    /// <summary>Makes HAProxy's files managed, unless they already are.</summary>
    internal Releases ManageFiles() => releases ??= new Releases(Cluster.Lab);

    /// <summary>The node that serves; the first one when none does.</summary>
    internal HaNode Active => Cluster.Nodes.FirstOrDefault(node => node.Node.Name == Probe.LastNode) ?? Cluster.S1;

    /// <summary>
    /// What is not as it should be: nobody serves, a node may not, something is barred, blocked or open. Empty: all is
    /// well.
    /// </summary>
    internal IReadOnlyList<string> Problems()
    {
        var quickly = Quickly(firstProbe: false);
        if (quickly.Count > 0) return quickly;
        return [.. WhoMayNotServe(), .. Cluster.Nodes.Where(node => node.KeepsWeb && !node.FrontEndsAnswer)
            .Select(node => $"the API or dashboard on {node.Node.Name} is not responding")];
    }

    /// <summary>
    /// When the cluster says that it tries again what has really failed until now; null: it announces no such time.
    /// </summary>
    internal DateTimeOffset? NextTry => Cluster.Nodes.SelectMany(node => node.Snapshot?.Groups ?? [])
        .Max(group => group.NextTry?.At);

    /// <summary>What <c>ha-agent status --verbose</c> prints, without the guarantee and old warnings.</summary>
    internal string Status(HaNode node)
    {
        if (!node.Node.IsRunning) return "the machine is powered off";
        var status = node.Cli("status", "--verbose");
        return (status.Output + status.Error).Split("\nGuarantee:")[0].Trim();
    }

    public void Dispose()
    {
        Reports?.Dispose();
        Probe?.Dispose();
        Cluster.Dispose();
    }

    /// <summary>The reference files, with names for addresses, and few enough connections to use them up.</summary>
    private void Install(HaNode node, bool takesOverEarly)
    {
        const string HaproxyFile = "/etc/haproxy/haproxy.cfg";
        const string Document = "/var/lib/ha-appliance/cluster.json";
        var machine = node.Node;
        string[] names = [.. Cluster.Nodes.Select(one => $"{one.Node.Address} {one.Node.Name}.example"),
            $"{Cluster.Lab.Gateway.Address} app.example"];
        machine.Write("/etc/hosts", $"127.0.0.1 localhost\n{string.Join('\n', names)}\n");
        var medium = Cluster.Lab.Topology.IsIpv6 ? "ucast6" : "ucast";
        ClusterFiles.UseMedia(machine, [.. Cluster.Nodes.Where(other => other != node)
            .Select(other => $"{medium} eth0 {other.Node.Name}.example")]);
        machine.Write(HaproxyFile, machine.Read(HaproxyFile)
            .Replace(Cluster.Lab.Gateway.UrlHost, "app.example", StringComparison.Ordinal)
            .Replace("maxconn 4000", $"maxconn {IdleClients.Connections}", StringComparison.Ordinal)
            + $"\nfrontend look\n    bind 127.0.0.1:{CheckPort}\n    monitor-uri /health\n");
        OpenConnections.AllowWaiting(machine);
        if (Service == Service.Own) OwnService.Install(node);
        if (Service != Service.Warm) return;
        var document = JsonNode.Parse(machine.Read(Document))!;
        document["resources"]!.AsArray().Single(one => (string?)one!["id"] == "haproxy")!["parameters"] =
            new JsonObject { ["check_url"] = $"http://127.0.0.1:{CheckPort}/health" };
        // As setup adds it, but with the shortest hold-down, so that the cluster recovers before the next fault.
        document["checks"] = JsonNode.Parse(
            """[{ "id": "service", "type": "service", "holdDown": "1s", "effect": { "group": "address" } }]""");
        if (takesOverEarly)
            (document["options"]!["earlyTakeover"], document["options"]!["stallTolerance"]) = ("300ms", "10s");
        machine.Write(Document, document.ToJsonString(), ClusterFiles.SecretMode);
    }

    /// <summary>Silence fails only a port that has responded before.</summary>
    private void AwaitProbeResponse() => LabClock.WaitUntil(
        () => Cluster.Nodes.SelectMany(static node => node.Snapshot?.ServiceProbes ?? [])
            .Any(static probe => probe is { IsStandby: false, Protocol: "http", Problem: null }),
        WaitTimeout, static () => "the virtual IP has not responded to an HTTP probe");

    private List<string> Quickly(bool firstProbe)
    {
        var seen = Cluster.Nodes.SelectMany(node => node.Snapshot is { } snapshot
            ? Open(snapshot, firstProbe).Select(what => (node.Node.Name, What: what))
            : [(node.Node.Name, What: "the agent is not responding")]);
        List<string> wrong = [.. seen.GroupBy(one => one.What, one => one.Name)
            .Select(one => $"{string.Join(", ", one)}: {one.Key}")];
        if (LabClock.Now - Probe.LastAnswer > Answered.TotalMilliseconds * 1e6) wrong.Insert(0, "the service is down");
        return wrong;
    }

    private IEnumerable<string> Open(ClusterSnapshot seen, bool firstProbe)
    {
        if (seen.View?.Members.Length != Size) yield return $"{seen.View?.Members.Length ?? 0} members";
        if (seen.Transition is { } transition) yield return "transition in progress: " + transition.Why;
        foreach (var node in seen.Nodes)
        {
            if (node.State != NodeState.Online) yield return $"{node.Name} is {node.State}: {node.Reason}";
            else if (node.Reason.Length > 0) yield return $"{node.Name}: {node.Reason}";
            foreach (var link in node.Links.Where(link => link.State != LinkState.Up))
                yield return $"link {link.Medium} to {node.Name} is {link.State}";
        }
        foreach (var group in seen.Groups)
        {
            if (group.State != GroupState.Active)
                yield return $"{group.Id} is {group.State}: {group.Reason}{Next(group)}";
            foreach (var resource in group.Resources)
            {
                if (resource.ConfigurationDrift is { } drift) yield return drift;
                foreach (var there in resource.Nodes)
                {
                    if (there.WaitsFor is { } missing)
                        yield return $"{resource.Id} on {there.Node} is waiting for {missing}";
                    else if (there.State == ResourceState.Failed)
                        yield return $"{resource.Id} on {there.Node} is {there.State}: {there.Detail}";
                }
            }
        }
        if (firstProbe) yield break;
        foreach (var warning in seen.Warnings.Where(warning => !knownWarnings.Contains(warning)))
            yield return warning;
    }

    private static string Next(GroupSnapshot group) =>
        group.NextTry is { } next ? $", next retry on {next.Node} at {next.At:HH:mm:ss}" : "";

    /// <summary>
    /// The cluster's own judgement, by the code that decides: would a node serve if it were the only one that may?
    /// </summary>
    private List<string> WhoMayNotServe()
    {
        var wrong = new List<string>();
        foreach (var node in Cluster.Nodes)
        {
            string[] others = [.. Cluster.Nodes.Where(other => other != node)
                .SelectMany(other => new[] { "--standby", other.Node.Name })];
            var request = node.Cli(["simulate", "--json", .. others]);
            if (request.Output.Length == 0) return [$"simulate on {node.Node.Name}: {request.Error}".Trim()];
            using var response = JsonDocument.Parse(request.Output);
            wrong.AddRange(response.RootElement.GetProperty("groups").EnumerateArray()
                .Where(group => !group.GetProperty("after").EnumerateArray()
                    .Any(on => on.GetString() == node.Node.Name))
                .Select(group => $"{group.GetProperty("group").GetString()} cannot fail over to {node.Node.Name}: "
                    + group.GetProperty("why").GetString()));
        }
        return wrong;
    }
}
