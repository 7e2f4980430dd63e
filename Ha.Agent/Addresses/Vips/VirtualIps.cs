using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;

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
    public required Func<string, bool> IsShared { get; init; }

    /// <summary>Offers a shared virtual IP to keepalived, and then calls the action that stops it.</summary>
    public required Action<string, Action> HandOver { get; init; }

    /// <summary>Completes the start of a routed address when its route is announced, or fails it.</summary>
    public required Action<ManagedAddress, Action<OperationResult>> AwaitRoute { get; init; }

    /// <summary>Delays the move of an address until the named node can continue its connections.</summary>
    /// <remarks>Returns false if there is nothing to wait for, and then does not call the action.</remarks>
    public Func<ManagedAddress, string, Action, bool> TryAwaitTarget { private get; set; } = static (_, _, _) => false;

    /// <summary>Delays a start until the peers have returned the connections that a reboot has erased here.</summary>
    /// <remarks>As <see cref="TryAwaitTarget"/>. The action gets false after a timeout.</remarks>
    public Func<ManagedAddress, Action<bool>, bool> TryAwaitCopies { private get; set; } = static (_, _) => false;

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
        else if (!TryMove(operation, vip, Done) && !TryDelegate(operation, vip, Done)) batch.Add((operation, vip));
    }

    // One side of a move during which both nodes have the address.
    private bool TryMove(RunOperation operation, ManagedAddress vip, Action<OperationResult> done)
    {
        if (operation.Counterpart is not { } other) return false;
        switch (operation.Kind, vip.Settings.Kind)
        {
            case (OperationKind.Stop, var kind) when kind != AddressKind.Link || vip.Settings.Drain > TimeSpan.Zero:
                void Leave() => keeper.LeaveClients(vip, other, operation.IsUnplanned, done);
                if (!TryAwaitTarget(vip, other, Leave)) Leave();
                return true;
            case (OperationKind.Stop, _):
                return TryAwaitTarget(vip, other, () => keeper.Run(vip, OperationKind.Stop, done));
            case (OperationKind.Start, AddressKind.Bgp):
                TakeRoute(vip, done);
                return true;
            case (OperationKind.Start, AddressKind.Cloud or AddressKind.External):
                keeper.Run(vip, OperationKind.Start, done);
                return true;
            case (_, AddressKind.Link) when operation.IsEarly:
                keeper.TakeEarly(vip, other, done);
                return true;
            case (OperationKind.Start, AddressKind.Link) when vip.Settings.Mac is null:
                keeper.PassOnThenStart(vip, other, done);
                return true;
            default:
                return false;
        }
    }

    // Conflict probes and virtual MAC addresses take too long for the heartbeat loop.
    private bool TryDelegate(RunOperation operation, ManagedAddress vip, Action<OperationResult> done)
    {
        var canProbe = operation.Kind == OperationKind.Start && vip.Settings.ConflictProbes > 0
            && !IsShared(vip.Resource);

        // Peers that do not respond may have taken the address meanwhile.
        void Start(bool havePeersResponded)
        {
            if (canProbe && !(operation.Urgent && havePeersResponded)) keeper.ProbeThenStart(vip, done);
            else keeper.Run(vip, OperationKind.Start, done);
        }

        if (operation.Kind == OperationKind.Start && TryAwaitCopies(vip, Start)) return true;
        if (canProbe && !operation.Urgent) keeper.ProbeThenStart(vip, done);
        else if (vip.Settings.Mac is not null && operation.Kind is OperationKind.Start or OperationKind.Stop)
            keeper.Run(vip, operation.Kind, done);
        // The result must follow the report of an inherited drain, or the owner stops forwarding in between.
        else if (operation is { Kind: OperationKind.Probe, FormerId: "" } && vip.Left is not null)
            keeper.Run(vip, operation.Kind, done);
        else return false;
        return true;
    }

    // The former owner still serves, so a start without a route must fail, and give the address back.
    private void TakeRoute(ManagedAddress vip, Action<OperationResult> done) =>
        keeper.Run(vip, OperationKind.Start, result =>
        {
            if (result.Outcome == OperationOutcome.Succeeded) AwaitRoute(vip, done);
            else done(result);
        });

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
            keeper.Inherit(vip, resource);
            keeper.Manage([.. known.Values]);
        }

        vip.Settings = settings;
        return vip;
    }
}
