using Ha.Agent.Addresses.Vrrp;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.State;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Compatibility.Vrrp;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Setup;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Verifies that the agent can stand in for this host's keepalived, and shows how. It changes nothing.
/// </summary>
internal sealed class KeepalivedPlan
{
    /// <summary>Stands for the other node until its name is known.</summary>
    private const string AnyPeer = "keepalived-peer";

    /// <summary>One link beside that of VRRP prevents split-brain. A router may have dozens of VLANs.</summary>
    private const int MaxBroadcasts = 1;

    private readonly string node;
    private readonly KeepalivedFile file;
    private readonly KeepalivedImport alone;
    private readonly List<string> differences = [];

    /// <exception cref="SetupException">The node cannot be migrated.</exception>
    public KeepalivedPlan(AgentPaths paths, string node, bool force)
    {
        if (!HostServices.Exists(KeepalivedUnit.Name) || !HostServices.Exists(HostServices.Own[0])
            || KeepalivedUnit.RunsOutsideUnit)
            throw Refusal(
                "keepalived and ha-agent must both be systemd units. Use `ha-agent import --keepalived` instead");
        (this.node, file) = (node, KeepalivedFiles.Read(KeepalivedUnit.FindConfiguration()));
        alone = AddTo(KeepalivedImport.For([node, AnyPeer]));
        var lost = alone.Lines.Where(static line => line.Outcome == ImportOutcome.NotSupported).ToList();
        Console.Out.WriteLine($"Imported {file.Path}. `ha-agent import --keepalived {file.Path}` explains each line.");
        foreach (var line in lost.Select(KeepalivedFiles.Describe)
            .Concat(alone.Warnings.Select(KeepalivedFiles.Describe)))
            Console.Out.WriteLine($"  {line}");
        if (alone.HasErrors) throw Refusal("the file cannot be imported");
        if (alone.BridgeObstacle is { } obstacle)
            throw Refusal(
                $"{obstacle}, which the VRRP bridge does not support. Use `ha-agent import --keepalived` instead");

        using (var routes = new RouteSocket())
        {
            if (ClientInterfaces.Find(name => routes.FindInterface(name) is null) is { } missing)
                throw Refusal($"{node} has no interface {missing}, so it could not hold the virtual IPs");
        }

        var risks = FindMissing(paths).ToList();
        if (lost.Count > 0) risks.Add("the lines that are not supported would lose their effect");
        if (alone.Warnings.Any(static warning => warning.Kind == ImportWarningKind.StopsKeepalived))
            risks.Add("a script stops keepalived, which would no longer cause a failover");
        risks.AddRange(Listen());
        if (risks.Count > 0 && !force)
            throw Refusal(
                $"the migration is not safe:\n  {string.Join("\n  ", risks)}\nFix this, or accept it with --force");
        foreach (var risk in risks) Console.Out.WriteLine($"  accepted with --force: {risk}");
    }

    /// <summary>The other node's address, if the file or its advertisements show it.</summary>
    public IPAddress? PeerAddress { get; private set; }

    public KeepalivedMail? Mail => alone.Mail;

    public MigrationTimers Timers => alone.Timers!;

    /// <summary>The interfaces of the virtual IPs.</summary>
    private List<string> ClientInterfaces => [.. alone.Document.Resources
        .Where(static resource => resource.Type == ClusterLayout.VipType)
        .Select(static vip => vip.Parameters.GetValueOrDefault("interface")).OfType<string>().Distinct()];

    private ImmutableArray<VrrpInstance> Routers => alone.Document.Vrrp!.Instances;

    public static bool IsMasterOf(VrrpInstance router) => HostNetwork.IsOwn(IPAddress.Parse(router.Addresses[0]));

    /// <summary>
    /// The configuration with this node's file and the bridge turned on. Prints what the merge has found.
    /// </summary>
    /// <exception cref="SetupException">The operator does not accept a difference in the owner.</exception>
    public ConfigurationDocument MergeInto(KeepalivedImport cluster)
    {
        var merged = AddTo(cluster);
        foreach (var warning in merged.Warnings.Except(alone.Warnings))
            Console.Out.WriteLine($"  {KeepalivedFiles.Describe(warning)}");
        if (merged.Document.Vrrp!.Instances.Any(router => router.Node != node) && merged.OwnerDifferences.IsEmpty)
            Console.Out.WriteLine("Each combination of failed checks gives the same owner as under keepalived.");
        if (!merged.OwnerDifferences.IsEmpty && !SetupQuestions.Confirm())
            throw new SetupException("nothing was changed; for a new code, run `ha-agent setup --invite` there again");
        return WithBridge(merged.Document) with { Resources = [.. merged.Document.Resources.Select(WithLease)] };
    }

    /// <summary>The other node's address in a network of the virtual IPs that has no heartbeat link yet.</summary>
    public IEnumerable<IPAddress> FindClientLink(string peer, ImmutableArray<IPAddress> known) =>
        HostNetwork.Resolve(peer) is { } address && !HostNetwork.IsOwn(address) && HostNetwork.IsOnLink(address)
        && ClientInterfaces.Except(InterfacesTo(known)).Contains(HostNetwork.RouteTo(address).Interface)
            ? [address] : [];

    /// <summary>The interfaces of virtual IPs that no unicast heartbeat uses, and that can send broadcasts.</summary>
    public ImmutableArray<string> FindBroadcasts(ImmutableArray<IPAddress> peer)
    {
        using var routes = new RouteSocket();
        var own = routes.ListAddresses().FindAll(found => found.Address.AddressFamily == AddressFamily.InterNetwork
            && !Routers.Any(router => router.Addresses.Contains(found.Address.ToString())));
        return [.. ClientInterfaces.Except(InterfacesTo(peer)).Where(name =>
            routes.FindInterface(name) is { IsShared: true } link
            && own.Exists(found => found.InterfaceIndex == link.Index)).Take(MaxBroadcasts)];
    }

    /// <summary>Adds to the plan how the timers and the links of the pair change.</summary>
    public void Compare(bool isFast, ImmutableArray<IPAddress> peer)
    {
        var (keepalive, deadtime) = isFast ? ClusterTexts.FastTimers : (Timers.Keepalive, Timers.Deadtime);
        var priority = Routers.Min(static router => router.Priority);
        List<string> links = [.. InterfacesTo(peer), .. FindBroadcasts(peer)];
        differences.Add($"a node failure is detected after {ElapsedText.Of(deadtime)}; keepalived takes "
            + ElapsedText.Of(Timers.FailoverBefore(priority)));
        differences.Add($"a pause of up to {ElapsedText.Of(deadtime - keepalive)} moves nothing; keepalived tolerates "
            + ElapsedText.Of(Timers.PauseBefore(priority)));
        differences.Add($"heartbeats use {string.Join(" and ", links)}; VRRP uses "
            + string.Join(" and ", Routers.Select(static router => router.Interface).Distinct()));
        if (links.Count > 1) return;
        differences.AddRange(ClientInterfaces.Except(links).Select(name =>
            $"no heartbeat uses {name}, which has virtual IPs; to add that link, append the other node's address "
            + $"there: --peer NAME={peer[0]},ADDRESS"));
    }

    /// <summary>Prints the plan; true if it is to be carried out.</summary>
    public bool Confirm(bool dryRun)
    {
        var document = alone.Document;
        var steps = Routers.Select(router => $"{router.Group}: {string.Join(", ", router.Addresses)} with priority "
                + $"{router.Priority}; {node} is the "
                + (IsMasterOf(router) ? "master, and keeps serving" : "backup"))
            .Concat(document.Checks.Select(static check => $"health check {check.Id} ({ValueText.Of(check.Type)})"))
            .Concat(document.RoleHooks.Select(static hook => $"role hook {hook.Id}, as {hook.User ?? "root"}"))
            .Concat(document.VirtualServers.Select(static service => $"virtual server {service.Id}"))
            .Concat(Mail?.To.Select(static address => $"alerts to {address}") ?? [])
            .Concat(differences)
            .Append("ha-agent replaces keepalived, and speaks VRRP until both nodes run it")
            .Append(
                "other services and keepalived's files stay as they are; `ha-agent setup --to-keepalived` goes back");
        Console.Out.WriteLine(new StringBuilder("\n").AppendSection($"Plan for {node}", steps).ToString()[1..]);
        if (!dryRun && !SetupQuestions.Confirm()) throw new SetupException("nothing was changed");
        return !dryRun;
    }

    private static List<string> InterfacesTo(ImmutableArray<IPAddress> peer) =>
        [.. peer.Select(static address => HostNetwork.RouteTo(address).Interface).Distinct()];

    private static ConfigurationDocument WithBridge(ConfigurationDocument document) =>
        document with { Vrrp = document.Vrrp! with { Enabled = true } };

    private static ConfiguredResource WithLease(ConfiguredResource resource)
    {
        var name = VirtualIpNumbers.Lease.Name;
        return resource.Type != ClusterLayout.VipType || resource.Parameters.ContainsKey(name) ? resource
            : resource with { Parameters = resource.Parameters.Add(name, $"{SetupTimers.Lease}") };
    }

    private static SetupException Refusal(string reason) => new($"nothing was changed, because {reason}");

    private KeepalivedImport AddTo(KeepalivedImport cluster) => cluster.Add(node, file, KeepalivedFiles.HostOf(file));

    private IEnumerable<string> FindMissing(AgentPaths paths)
    {
        var reading = ConfigurationReader.Read(ConfigurationText.Write(WithBridge(alone.Document)),
            new ClusterFacts(alone.Nodes, SetupTimers.Deadtime, TimeSpan.Zero));
        var active = reading.Active
            ?? throw NodeFiles.Refusal(
                reading.Findings.Select(finding => ConfigurationFiles.Located(file.Path, finding)));
        var ocfRoot = new ScriptEnvironment(paths.ConfigDirectory, []).OcfRoot;
        var agents = active.Groups.SelectMany(static group => group.Resources).Where(static resource => !resource.IsVip)
            .Select(resource => $"{ocfRoot}/resource.d/heartbeat/{resource.Type}")
            .Where(static path => !File.Exists(path))
            .Select(static path => $"{path} is missing; install resource-agents");
        return ConfiguredCommand.In(active, node).Select(static entry => entry.Command.FindProblem()?.Text)
            .OfType<string>().Concat(agents).Distinct();
    }

    /// <summary>Compares the file with the advertisements. It may have changed since keepalived read it.</summary>
    /// <returns>The routers that have no master.</returns>
    private List<string> Listen()
    {
        var duration = (3 * Routers.Max(static router => router.Interval)) + TimeSpan.FromSeconds(1);
        Console.Out.WriteLine($"Listening to VRRP for {ValueText.Duration(duration)}");
        var (packets, silent) = (VrrpListener.Listen(duration), new List<string>());
        foreach (var router in Routers)
        {
            var related = packets.Select(packet =>
                (packet.Envelope.Source, Match: VrrpComparison.Compare(router, packet.Advertisement, packet.Envelope)))
                .Where(static packet => packet.Match != VrrpMatch.Unrelated).Distinct().ToList();
            if (related.Find(static packet => packet.Match != VrrpMatch.Equal) is ({ } source, var difference))
            {
                throw Refusal(
                    $"{VrrpComparison.Describe(router, source.ToString(), difference).Text}. Make the files of "
                    + "both nodes agree, and reload keepalived");
            }

            if (related.Count != 1)
                silent.Add($"{related.Count} masters advertise {router.Addresses[0]}; check keepalived on both nodes");
            PeerAddress ??= related.Select(static packet => packet.Source)
                .Concat(router.UnicastPeer is { } peer ? [IPAddress.Parse(peer)] : [])
                .FirstOrDefault(static address => !address.IsIPv6LinkLocal && !HostNetwork.IsOwn(address));
        }

        return silent;
    }
}
