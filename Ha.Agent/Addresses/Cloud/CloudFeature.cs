using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Cloud;

/// <summary>
/// <c>builtin:cloud-ip</c>: the addresses that a provider's API moves. A probe, a monitor and a stop make no call, so
/// an API error fails none of them.
/// </summary>
internal sealed class CloudFeature : Feature, IAgentClass
{
    private static readonly TimeSpan Idle = TimeSpan.FromHours(1);

    private readonly Lock gate = new();
    private readonly ConcurrentDictionary<string, CloudAddress> byAddress = new(StringComparer.Ordinal);
    private readonly NodeView view;
    private readonly CloudDriver driver;
    private readonly string runtimeDirectory;
    private readonly Func<bool> hasAuthority;
    private readonly OnDemandThread thread;
    private (string? View, DateTimeOffset? Moved, bool Maintenance) observed;
    private bool isClosed;

    public CloudFeature(NodeView view, CloudDriver driver, string runtimeDirectory, Func<bool> hasAuthority)
    {
        (this.view, this.driver) = (view, driver);
        (this.runtimeDirectory, this.hasAuthority) = (runtimeDirectory, hasAuthority);
        thread = new("cloud addresses", Reconcile, view.Warn);
    }

    public static CloudFeature Of(AgentContext agent) =>
        new(agent.View, new(agent.Programs, agent.Node, Environment.ProcessPath!), agent.Paths.RuntimeDirectory,
            () => agent.Authority.IsValid(LoopClocks.Monotonic));

    /// <summary>Whether a provider still sends the clients of an address to this node. Does not block.</summary>
    public bool IsRoutedHere(string address) => byAddress.GetValueOrDefault(address)?.IsRoutedHere == true;

    public override void Start() => Configure(view.Configuration());

    public override void Configure(ActiveConfiguration configuration)
    {
        if (thread.IsStarted || In(configuration).Any()) thread.Wake();
    }

    public override void Observe(ClusterSnapshot snapshot)
    {
        if (!thread.IsStarted) return;
        DateTimeOffset? moved = null;
        foreach (var group in snapshot.Groups)
        {
            if (group.Resources.Any(static resource => resource.Type == CloudParameters.Type)
                && (moved is null || group.Since > moved)) moved = group.Since;
        }

        var current = (snapshot.View?.Id, moved, snapshot.Maintenance);
        var isDue = current != observed;
        foreach (var (_, address) in byAddress) isDue |= address.Observe(snapshot);
        if (isDue) thread.Wake();
        observed = current;
    }

    public OperationResult Run(AgentCall call)
    {
        var text = AddressOf(call.Resource);
        if (call.Kind == OperationKind.Start) Reconcile();
        var (address, marker) = (byAddress.GetValueOrDefault(text), MarkerOf(text));
        if (call.Kind == OperationKind.Start)
            return address?.Start(call) ?? new(OperationOutcome.Cancelled, $"{text} is no longer configured.");
        if (call.Kind != OperationKind.Stop)
        {
            return address?.IsStarted ?? marker.Read() != CloudRole.Standby ? OperationResult.Succeeded()
                : new(OperationOutcome.NotRunning, $"{text} is not started on this node.");
        }

        marker.Write(CloudRole.Standby);
        address?.Stop();
        return OperationResult.Succeeded();
    }

    public override IEnumerable<ServiceFinding> FindProblems() =>
        byAddress.SelectMany(static entry => entry.Value.FindProblems());

    // Before the resources halt, which waits for a start in progress.
    public override void Halt(bool isClean) => Dispose();

    public override void Dispose()
    {
        thread.Dispose();
        lock (gate) isClosed = true;
        Reconcile();
    }

    private static IEnumerable<ResourceDefinition> In(ActiveConfiguration configuration) =>
        configuration.Groups.SelectMany(static group => group.Resources).Where(static one => one.IsCloudAddress);

    private static string AddressOf(ResourceDefinition resource) => resource.Parameters[CloudParameters.Address];

    private CloudMarker MarkerOf(string address) => new(runtimeDirectory, address);

    private TimeSpan Reconcile()
    {
        lock (gate)
        {
            var wanted = isClosed ? [] : In(view.Configuration()).ToDictionary(AddressOf, StringComparer.Ordinal);
            foreach (var text in byAddress.Keys.Except(wanted.Keys).ToList())
            {
                if (byAddress.TryRemove(text, out var removed)) removed.Dispose();
            }

            foreach (var (text, resource) in wanted)
            {
                if (byAddress.TryGetValue(text, out var known)) known.Recheck(resource);
                else byAddress[text] = new(resource, view, driver, MarkerOf(text), hasAuthority);
            }
        }

        return Idle;
    }
}
