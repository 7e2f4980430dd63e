using System.Globalization;
using Ha.Core.Contracts;
using Ha.Lab.Hosts;

namespace Ha.Lab.Clusters;

/// <summary>This product on a node: its agent, and when wanted its API and dashboard.</summary>
public sealed class HaNode(LabNode node)
{
    /// <summary>Port of ha-api.</summary>
    public const int ApiPort = 8443;

    /// <summary>Port of ha-web.</summary>
    public const int WebPort = 8080;

    /// <summary>The token of an API that <see cref="KeepApi"/> starts.</summary>
    public const string ApiToken = "ha_lab-token-0123456789-0123456789";

    /// <summary>The node.</summary>
    public LabNode Node => node;

    /// <summary>Name of the agent's process.</summary>
    public const string AgentProcess = "ha-agent";

    // In memory: gone when the machine dies, as they are.
    private const string KeptFile = "/run/web-kept";

    private long ignored;

    /// <summary>The running agent; null before the first start.</summary>
    public Daemon? Agent { get; private set; }

    /// <summary>The running API; null before the first start.</summary>
    public Daemon? Api { get; private set; }

    /// <summary>The running dashboard; null before the first start.</summary>
    public Daemon? Web { get; private set; }

    /// <summary>Starts the agent; its files must be installed already.</summary>
    public void StartAgent()
    {
        string[] warmUp = Programs.Native(AgentProcess) is null
            ? ["env", "DOTNET_STARTUP_HOOKS=/run/lab/warm-up/Ha.Simulation.dll"] : [];
        Agent = node.StartDaemon("ha-agent", [.. warmUp, "/run/lab/ha-agent/ha-agent", "run", "--foreground"]);
    }

    /// <summary>
    /// Starts the agent as systemd does with packaging/systemd/ha-agent.service: again 100 ms after a failure, never
    /// given up, but not after exit code 0 or 6 or a signal that asks it to end.
    /// </summary>
    public void KeepAgent() => Agent = Keep("ha-agent", 0.1, endsWith: [0, 6],
        "/run/lab/ha-agent/ha-agent", "run", "--foreground");

    /// <summary>
    /// Starts the API with <see cref="ApiToken"/> as systemd does with its unit: again a second after it ends, but not
    /// after exit code 6. Retries of alerts do not back off, so that a test need not wait minutes after a long fault.
    /// </summary>
    public void KeepApi() => Api = Keep("ha-api", 1, endsWith: [6], "/run/lab/ha-api/ha-api",
        "--urls", $"https://{AnyAddress}:{ApiPort}", "--token-file", InstallApiToken(),
        "--Webhooks:LongestRetrySeconds=2");

    /// <summary>Starts the dashboard as systemd does with its unit, unless it is kept already.</summary>
    public void KeepWeb()
    {
        if (KeepsWeb) return;
        node.Write(KeptFile, "since the machine has booted\n");
        Web = Keep("ha-web", 1, endsWith: [], "/run/lab/ha-web/ha-web", "--urls", $"http://{AnyAddress}:{WebPort}",
            "--api", $"https://{node.UrlHost}:{ApiPort}");
    }

    /// <summary>Whether <see cref="KeepWeb"/> was called since the machine has booted.</summary>
    public bool KeepsWeb => node.IsRunning && node.Read(KeptFile).Length > 0;

    /// <summary>Writes <see cref="ApiToken"/> to a file on the node.</summary>
    /// <returns>The path of that file.</returns>
    public string InstallApiToken()
    {
        const string TokenFile = "/run/api-token";
        node.Write(TokenFile, ApiToken + "\n", ClusterFiles.SecretMode);
        return TokenFile;
    }

    private string AnyAddress => node.Lab.Topology.IsIpv6 ? "[::]" : "0.0.0.0";

    /// <summary>True when API and dashboard answer, whatever they say.</summary>
    public bool FrontEndsAnswer =>
        Answers($"https://127.0.0.1:{ApiPort}/health/ready") && Answers($"http://127.0.0.1:{WebPort}/");

    private bool Answers(string url) => node.Try("curl", "-ks", "-m", "5", "-o", "/dev/null", url).ExitCode == 0;

    private Daemon Keep(string log, double pause, int[] endsWith, params string[] command) =>
        node.StartDaemon(log, ["perl", "-e", """
            my ($pause, %last) = (shift, map { $_ => 1 } split /,/, shift);
            while (1) {
                my $child = fork;
                if (defined $child) {
                    if (!$child) { exec @ARGV; exit 127 }
                    waitpid $child, 0;
                    my ($signal, $code) = ($? & 127, $? >> 8);
                    exit $code if !$signal && $last{$code} || %last && grep { $_ == $signal } 1, 2, 13, 15;
                }
                select undef, undef, undef, $pause;
            }
            """, pause.ToString(CultureInfo.InvariantCulture), string.Join(',', endsWith), .. command]);

    /// <summary>Starts the API, within the limits of its unit.</summary>
    /// <param name="tokenFile">File on the node with the token; null: the API makes one.</param>
    public void StartApi(string? tokenFile = null) => Api = node.StartDaemon("ha-api",
        new UnitLimits(node, "ha-api").Around(["/run/lab/ha-api/ha-api", "--urls", $"https://0.0.0.0:{ApiPort}",
            .. tokenFile is null ? (string[])[] : ["--token-file", tokenFile]]));

    /// <summary>Starts the dashboard, within the limits of its unit; it asks this node's API first, then the others'.
    /// </summary>
    public void StartWeb() => Web = node.StartDaemon("ha-web",
        new UnitLimits(node, "ha-web").Around("/run/lab/ha-web/ha-web", "--urls", $"http://0.0.0.0:{WebPort}",
            "--api", string.Join(',', node.Lab.Nodes.OrderByDescending(one => one == node)
                .Select(one => $"https://{one.Address}:{ApiPort}"))));

    /// <summary>SIGTERM: it hands over and leaves. Does not wait for the end.</summary>
    public void StopAgent() => node.Terminate(AgentProcess);

    /// <summary>Runs the product's own command line on the node.</summary>
    public CommandResult Cli(params string[] arguments) => node.Try(["/run/lab/ha-agent/ha-agent", .. arguments]);

    /// <summary>The agent's snapshot; null while it does not answer.</summary>
    public ClusterSnapshot? Snapshot => ControlClient.Snapshot(node);

    /// <summary>What this node's agent knows of a node; null while it does not answer.</summary>
    public NodeSnapshot? View(string name) => Snapshot?.Nodes.SingleOrDefault(n => n.Name == name);

    /// <summary>The events in this node's journal.</summary>
    public IReadOnlyList<ClusterEvent> Events =>
        [.. ControlClient.Events(node).Where(entry => entry.Position > ignored).Select(entry => entry.Event)];

    /// <summary>Omits the present events from <see cref="Events"/>, because another test has caused them.</summary>
    public void IgnoreEarlierEvents() => ignored = ControlClient.Events(node)[^1].Position;

    /// <summary>True when the journal has such an event.</summary>
    public bool Saw(EventKind kind, Func<ClusterEvent, bool>? where = null) =>
        Events.Any(e => e.Kind == kind && (where is null || where(e)));

    /// <summary>The newest events as text, for the message of a failed test.</summary>
    public string Transcript => string.Join('\n', Events.TakeLast(40).Select(e =>
        $"{e.At:HH:mm:ss.fff} {e.Node} {e.Severity} {e.Kind} {e.Subject}: {e.Sentence}"));
}
