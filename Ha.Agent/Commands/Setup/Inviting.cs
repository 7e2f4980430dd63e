using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Commands.Setup;

/// <summary>A configured server lets another join: prints the line that is run there, and waits.</summary>
internal sealed class Inviting(AgentPaths paths, NodeFiles files)
{
    /// <summary>If there are any, <see cref="Admit"/> requires one of them of the new host.</summary>
    public IReadOnlyCollection<IPAddress> Addresses { get; init; } = [];

    public int Run(int port)
    {
        var (access, configuration, here) = Prepare();
        ImmutableArray<string> others = [.. configuration.HaCf.Nodes.Where(node => node != files.Node)];
        var code = JoinCode.New();
        using var invitation = new Invitation(code, others, () => Complete(access, configuration))
        {
            IsMigration = KeepalivedUnit.IsSuspended,
        };
        Open(invitation, here, port);
        var host = here?.ToString() ?? files.Node;
        Console.Out.WriteLine();
        Console.Out.WriteLine($"Now install the package on {string.Join(" or ", others)} and run this line there "
            + $"(the code works once and expires in {ValueText.Duration(Invitation.Lifetime)}):");
        Console.Out.WriteLine();
        var otherPort = port == Invitation.Port ? "" : $" --port {port}";
        var active = ConfigurationFiles.Read(paths.StateDirectory, configuration, TimeProvider.System).Active;
        var isBridged = active is { Vrrp.IsEmpty: false };
        Console.Out.WriteLine(
            $"    ha-agent setup --join {host}{otherPort} --code {code}{(isBridged ? " --from-keepalived" : "")}");
        Console.Out.WriteLine();
        if (isBridged)
            Console.Out.WriteLine("To migrate that node later, press Ctrl+C, and run `ha-agent setup --invite` then.");
        var joined = invitation.Await(Invitation.Lifetime, static text => Console.Error.WriteLine($"ha-agent: {text}"));
        if (joined is null)
        {
            Console.Error.WriteLine($"ha-agent: {files.Node} runs {(isBridged ? "beside keepalived" : "alone")}; "
                + "to get a new code: ha-agent setup --invite");
            return ExitCode.Failed;
        }

        Console.Out.WriteLine($"{joined} has joined.");
        if (access.Dashboard is { } dashboard) ShowDashboard(dashboard, host);
        if (active is { Protection: ProtectionMode.Unprotected } && !isBridged) OfferWitness(active.EarlyTakeover);
        return ExitCode.Done;
    }

    /// <summary>The line that a new node runs while <see cref="Admit"/> waits on the default port.</summary>
    public string JoinCommand(JoinCode code) =>
        $"ha-agent setup --join {Prepare().Here?.ToString() ?? files.Node} --code {code}";

    /// <summary>Waits briefly for one of some nodes, which has the code in advance; true if it has joined.</summary>
    public bool Admit(JoinCode code, IReadOnlyCollection<string> nodes, int port, TimeSpan time, bool defers = false)
    {
        var (access, configuration, here) = Prepare();
        using var invitation = new Invitation(code, nodes, () => Complete(access, configuration))
        {
            IsUnattended = true, Defers = defers, Addresses = here is null ? [] : Addresses,
        };
        Open(invitation, here, port);
        if (invitation.Await(time, static text => Console.Error.WriteLine($"ha-agent: {text}")) is not { } joined)
            return false;
        if (!defers) Console.Out.WriteLine($"{joined} has joined.");
        return true;
    }

    /// <summary>
    /// Adds the cluster configuration and HAProxy's files. They are read when a node joins, because the operator may
    /// change them while the invitation waits.
    /// </summary>
    /// <exception cref="SetupException">The configuration has errors.</exception>
    public ClusterAccess Complete(ClusterAccess access, BootstrapConfiguration bootstrap)
    {
        var current = ConfigurationFiles.Read(paths.StateDirectory, bootstrap, TimeProvider.System).History.Current
            ?? throw new SetupException($"the configuration of {files.Node} has errors; see `ha-agent check-config`");
        var isImported = current.Hash == ConfigurationText.Hash(bootstrap.Import());
        var resources = current.Document.Resources;
        return access with
        {
            Configuration = isImported ? null : StoredConfiguration.Write(current),
            Files = ServiceFile.Collect(resources.Where(HaproxySetup.IsHaproxy).Select(HaproxySetup.Of)),
            ComparedFiles = [.. resources.Where(static resource => !HaproxySetup.IsHaproxy(resource))
                .Select(DirectoryOf).OfType<string>().Distinct().SelectMany(ServiceFile.Survey)],
            ManagedPaths = ManagedPaths(),
        };
    }

    private (ClusterAccess Access, BootstrapConfiguration Configuration, IPAddress? Here) Prepare()
    {
        var reading = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        if (reading.Configuration is not { } configuration)
            throw new SetupException("this node has no valid configuration; see `ha-agent check-config`");
        var haCf = files.Read("ha.cf");
        var ways = ClusterTexts.UcastAddresses(haCf).Distinct().Select(static one => (Text: one, Address: Address(one)))
            .Where(static one => one.Address is not null)
            .Select(static one => (one.Text, Way: HostNetwork.RouteTo(one.Address!))).ToList();
        var access = new ClusterAccess
        {
            HaCf = haCf,
            AuthKeys = files.Read("authkeys"),
            HaResources = files.Read("haresources"),
            SeenFrom = ways.ToImmutableSortedDictionary(static one => one.Text, static one => one.Way.Own.ToString()),
            Dashboard = new DashboardFiles().Read(),
        };
        return (access, configuration, ways.Count > 0 ? ways[0].Way.Own : null);
    }

    private ImmutableArray<string> ManagedPaths()
    {
        try
        {
            var blobs = new BlobStore(Path.Join(paths.StateDirectory, StoreDisk.Blobs));
            var store = new RevisionStore(new StoreDisk(paths.StateDirectory, blobs));
            return [.. store.Names().Select(store.ReadHead).OfType<Revision>()
                .SelectMany(head => store.ReadContent(head.Manifest).Files).Select(static file => file.Path)];
        }
        catch (Exception e) when (RevisionStore.IsFailure(e))
        {
            // The list only shortens the joining node's report, and the agent reports a damaged store.
            return [];
        }
    }

    // By convention: /etc/nginx for nginx.service, /etc/postgresql for postgresql@15-main.
    private static string? DirectoryOf(ConfiguredResource resource) =>
        resource.Type.Split(':', 2) is ["systemd" or "lsb" or "heartbeat", var name]
        && name.Split('@', '.', '/')[0] is { Length: > 0 } stem && Directory.Exists($"/etc/{stem}")
            ? $"/etc/{stem}" : null;

    private static void ShowDashboard(DashboardKeys dashboard, string host)
    {
        var file = new DashboardFiles().TokenFile;
        // Redirected output may be stored, so it must not contain the token.
        var token = Console.IsOutputRedirected ? $"the token in {file}" : $"{dashboard.Token} (stored in {file})";
        Console.Out.WriteLine($"Dashboard: https://{HostNetwork.InUrl(host)}:{dashboard.Ports.Web}/, "
            + $"also on every other node and virtual IP; sign in with {token}, "
            + "unless `ha-agent token replace` has replaced it on another node");
        Console.Out.WriteLine("To sign in with a password, choose \"Create the first administrator\" on the sign-in "
            + "page, or run `ha-agent user add NAME --role administrator`. The token then works only for REST");
        Console.Out.WriteLine("By default, the dashboard and the API admit only private networks and the nodes' own. "
            + "To admit another, run `ha-agent network add NETWORK` on any node");
    }

    private static void OfferWitness(EarlyTakeoverScope early) => Console.Out.WriteLine(
        "\nRecommended: add a witness, or both nodes serve in a network partition. Any third Linux machine can be one"
        + (early.Addresses.IsEmpty || early.Delay > LeaseTimes.MinDelay ? ""
            : $", and a failover then takes about {ValueText.Duration(LeaseTimes.MinDelay)}")
        + ":\n\n    ha-agent witness add HOST\n");

    private static IPAddress? Address(string text) =>
        IPAddress.TryParse(text, out var address) ? address : HostNetwork.Resolve(text);

    private static void Open(Invitation invitation, IPAddress? here, int port)
    {
        try
        {
            invitation.Open(here ?? IPAddress.Any, port);
        }
        catch (SocketException e)
        {
            throw new SetupException($"TCP port {port} cannot be opened ({e.Message}). This node is set up; "
                + "invite the other node on a different port: ha-agent setup --invite --port N");
        }
    }
}
