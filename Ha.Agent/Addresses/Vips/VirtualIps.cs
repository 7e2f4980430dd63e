using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Scheduling;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// All virtual IPs of this node: the orders of the engine, carried out on the heartbeat loop's thread. A claim that can
/// wait is handed to the keeper, which asks for foreign holders first.
/// </summary>
internal sealed class VirtualIps(VirtualIpResource resource, VirtualIpKeeper keeper)
{
    private readonly Dictionary<string, ManagedAddress> known = [];
    private readonly List<(RunOperation Operation, ManagedAddress Vip)> batch = [];

    /// <summary>The local node, which may have an interface of its own for an address.</summary>
    public string Node { get; init; } = "";

    /// <summary>Whether keepalived may hold a virtual IP until this node has claimed it.</summary>
    public Func<string, bool> IsShared { get; init; } = static _ => false;

    /// <summary>Offers a shared virtual IP to keepalived, and then calls the action that stops it.</summary>
    public Action<string, Action> HandOver { get; init; } = static (_, stop) => stop();

    public static bool Knows(ResourceDefinition definition) => definition is { Class: "builtin", Type: "vip" };

    /// <summary>Carries out operations, in their order; those of a kind that follow each other together.</summary>
    /// <param name="done">Called once for each with its end: before this returns, or on the keeper's thread.</param>
    public void Run(IReadOnlyList<RunOperation> operations, Action<RunOperation, OperationResult> done)
    {
        foreach (var operation in operations)
        {
            if (batch.Count > 0 && batch[0].Operation.Kind != operation.Kind) RunBatch(done);
            Take(operation, done);
        }

        RunBatch(done);
    }

    private void Take(RunOperation operation, Action<RunOperation, OperationResult> done)
    {
        if (VirtualIpSettings.Read(operation.Resource.On(Node), out var problem) is not { } settings)
        {
            done(operation, new(OperationOutcome.NotConfigured, $"{problem}."));
            return;
        }

        var vip = Manage(operation.Resource.Id, settings);
        void Done(OperationResult result) => done(operation, result);
        if (operation.Kind == OperationKind.Stop && IsShared(vip.Resource))
            HandOver(vip.Resource, () => keeper.Run(vip, OperationKind.Stop, Done));
        else if (operation is { Counterpart: { } other, Kind: OperationKind.Stop } && settings.Drain > TimeSpan.Zero)
            keeper.LeaveClients(vip, other, Done);
        else if (operation is { Counterpart: { } former, Kind: OperationKind.Start } && settings.Mac is null)
            keeper.PassOnThenStart(vip, former, Done);
        else if (operation is { Kind: OperationKind.Start, Urgent: false } && settings.ConflictProbes > 0
            && !IsShared(vip.Resource))
            keeper.ProbeThenStart(vip, Done);
        else if (settings.Mac is not null && operation.Kind is OperationKind.Start or OperationKind.Stop)
            keeper.Run(vip, operation.Kind, Done);
        else batch.Add((operation, vip));
    }

    private void RunBatch(Action<RunOperation, OperationResult> done)
    {
        if (batch.Count == 0) return;
        var kind = batch[0].Operation.Kind;
        var results = resource.Run([.. batch.Select(static one => one.Vip)], kind);
        if (kind != OperationKind.Monitor) keeper.Changed();
        for (var i = 0; i < results.Length; i++)
        {
            if (results[i].Outcome == OperationOutcome.Succeeded) Forget(batch[i].Operation.FormerId);
            done(batch[i].Operation, results[i]);
        }

        batch.Clear();
    }

    // A renewal under the former id would restore the address after its stop.
    private void Forget(string id)
    {
        if (id.Length > 0 && known.Remove(id)) keeper.Manage([.. known.Values]);
    }

    private ManagedAddress Manage(string id, VirtualIpSettings settings)
    {
        if (!known.TryGetValue(id, out var vip))
        {
            known.Add(id, vip = new ManagedAddress(id, settings));
            keeper.Manage([.. known.Values]);
        }

        vip.Settings = settings;
        return vip;
    }
}

/// <summary>The keeper's calls to the rest of the agent. None of them may block.</summary>
internal sealed record KeeperCallbacks(Func<bool> MayClaim, Action<ClusterInput> Post)
{
    /// <summary>The cluster node with a MAC address; null for any other host.</summary>
    public Func<string, string?> NodeOf { get; init; } = static _ => null;

    /// <summary>Hardware addresses of a node of this cluster; empty when it is not known.</summary>
    public Func<string, ImmutableArray<string>> HardwareOf { get; init; } = static _ => [];

    /// <summary>Whether a node still has clients that an address has left behind there.</summary>
    public Func<string, string, bool> HasClients { get; init; } = static (_, _) => true;

    /// <summary>Whether VRRP settles a conflict over a virtual IP.</summary>
    public Func<string, bool> IsShared { get; init; } = static _ => false;

    public Func<string, bool> IsGone { get; init; } = static _ => false;

    /// <summary>How long an address waits with its announcement after its link has returned.</summary>
    public Func<string, TimeSpan> ReturnDelay { get; init; } = static _ => TimeSpan.Zero;

    /// <summary>The cluster as this node sees it; null before the first snapshot.</summary>
    public Func<ClusterSnapshot?> Cluster { get; init; } = static () => null;

    /// <summary>Whether a node receives no packets at all.</summary>
    public Func<string, bool> IsDeaf { get; init; } = static _ => false;

    /// <summary>Whether the service behind an address goes on here, and takes clients until the last moment.</summary>
    public Func<string, bool> IsServedOn { get; init; } = static _ => false;

    /// <summary>Why this node can no longer serve the clients of an address; null while it can.</summary>
    public Func<string, DrainObstacle?> FindObstacle { get; init; } = static _ => null;

    /// <summary>Called when packets cannot be forwarded to a node: its clients of the address must be reset.</summary>
    public Action<string, IPAddress> AbandonClients { get; init; } = static (_, _) => { };

    /// <summary>Called before an address arrives from another node, with the index of its interface.</summary>
    public Action<IPAddress, int> Comes { get; init; } = static (_, _) => { };

    public Func<bool> IsLeaving { get; init; } = static () => false;

    /// <summary>The packet filter for clients of addresses that move.</summary>
    public ClientPaths Paths { get; init; } = new(Path.Combine(Path.GetTempPath(), "ha-client-paths"));

    /// <summary>Called on any thread when an address was added or removed.</summary>
    public Action Changed { get; init; } = static () => { };

    public void Report(EventKind kind, EventSeverity severity, string subject, Message message) =>
        Post(new ShellReported { Kind = kind, Severity = severity, Subject = subject, Message = message });
}
