using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;
using Ha.Simulation.Faults;

namespace Ha.Simulation.World;

/// <summary>
/// One machine's resources: they outlive the agent but not the machine. Every operation takes a drawn time and may
/// fail, hang until its timeout, or - in flagged runs - lie. When the agent is killed, the programs that it runs are
/// killed with it (the agent asks the kernel for that), in the middle of what they did.
/// </summary>
public sealed class SimulatedHost
{
    private readonly SplitMix64 random;
    private readonly ImmutableArray<ResourceDefinition> resources;
    private readonly ResourceTruth[] truth;
    private readonly bool[] expired;
    private readonly List<Fault> active = [];
    private readonly List<OperationRun> underWay = [];

    /// <summary>A machine on which nothing runs.</summary>
    /// <param name="resources">All resources of the profile.</param>
    /// <param name="random">Its own stream.</param>
    public SimulatedHost(ImmutableArray<ResourceDefinition> resources, SplitMix64 random)
    {
        this.resources = resources;
        truth = new ResourceTruth[resources.Length];
        expired = new bool[resources.Length];
        this.random = random;
    }

    /// <summary>What is true of a resource.</summary>
    public ResourceTruth this[int resource] => expired[resource] ? ResourceTruth.Stopped : truth[resource];

    /// <summary>Operations under way.</summary>
    public int OperationsUnderWay => underWay.Count;

    /// <summary>Whether the kernel has removed a virtual IP at the end of its lease.</summary>
    internal bool HasExpired(int resource) => expired[resource];

    /// <summary>Whether an agent has added a virtual IP and not removed it. It may have expired.</summary>
    internal bool IsAdded(int resource) => truth[resource] != ResourceTruth.Stopped;

    internal void SetExpired(int resource, bool hasExpired) => expired[resource] = hasExpired;

    /// <summary>No agent will restore an expired virtual IP.</summary>
    internal void Remove(int resource) => truth[resource] = ResourceTruth.Stopped;

    /// <summary>A fault of this machine begins.</summary>
    public void Begin(Fault fault) => active.Add(fault);

    /// <summary>A fault of this machine ends.</summary>
    public void End(Fault fault) => active.Remove(fault);

    /// <summary>Begins an operation and draws its end.</summary>
    /// <returns>The operation and how long it takes, in microseconds.</returns>
    public (OperationRun Run, long Duration) Begin(long now, RunOperation request, int resource, uint generation)
    {
        var run = new OperationRun
        {
            Number = request.Number, Generation = generation, Resource = request.Resource, ResourceIndex = resource,
            Kind = request.Kind, Counterpart = request.Counterpart, IsUnplanned = request.IsUnplanned, BeganAt = now,
        };
        if (WhatIsMissing(request.Kind, resource) is { IsNone: false } missing)
        {
            (run.Outcome, run.WaitsFor, run.Truth) = (OperationOutcome.Failed, missing, truth[resource]);
            underWay.Add(run);
            return (run, random.Next(500, 5_000));
        }

        var timeout = Micros.From(request.Timeout);
        var duration = Duration(request);
        if (Strikes(FaultKind.HangingOperations) || duration >= timeout)
        {
            duration = timeout;
            run.Outcome = OperationOutcome.TimedOut;
            run.Truth = AfterFailure(resource, request.Kind, 500);
        }
        else if (Fails(request.Kind))
        {
            run.Outcome = OperationOutcome.Failed;
            run.Truth = AfterFailure(resource, request.Kind, 300);
        }
        else
        {
            Succeed(run, resource);
        }

        if (request.Kind == OperationKind.Start && truth[resource] != ResourceTruth.Running)
            truth[resource] = ResourceTruth.Starting;
        else if (request.Kind == OperationKind.Stop && truth[resource] != ResourceTruth.Stopped)
            truth[resource] = ResourceTruth.Stopping;
        underWay.Add(run);
        return (run, duration);
    }

    /// <summary>
    /// Ends an operation: its effect becomes true. False when its life is over and it was killed before.
    /// </summary>
    public bool End(OperationRun run)
    {
        if (!underWay.Remove(run)) return false;
        if (!run.WaitsFor.IsNone) return true;
        if (run.Kind is OperationKind.Probe or OperationKind.Monitor)
        {
            // A probe tells what is true when it looks, not when it began.
            if (run.Outcome is OperationOutcome.Succeeded or OperationOutcome.NotRunning)
                run.Outcome = ProbeOutcome(run.ResourceIndex);
        }
        else if (run.Kind != OperationKind.Announce)
        {
            truth[run.ResourceIndex] = run.Truth;
        }

        return true;
    }

    /// <summary>How long a look of a health check takes, in microseconds.</summary>
    public long LookTime(TimeSpan timeout) =>
        Math.Min(Micros.From(timeout), random.Next(1_000, 40_000) * (long)Slowness);

    /// <summary>Whether a look of a health check finds trouble now.</summary>
    public bool FindsTrouble() => Strikes(FaultKind.FailingChecks);

    /// <summary>How many per mille of the looks of health checks find trouble.</summary>
    public int Trouble => Strength(FaultKind.FailingChecks);

    /// <summary>The agent has ended or was killed: what it was doing ends in the middle.</summary>
    public void AgentEnded()
    {
        foreach (var run in underWay)
        {
            if (run is { Kind: OperationKind.Start or OperationKind.Stop, WaitsFor.IsNone: true })
                truth[run.ResourceIndex] = random.Chance(1, 2) ? ResourceTruth.Running : ResourceTruth.Stopped;
        }

        underWay.Clear();
    }

    /// <summary>A running resource dies by itself.</summary>
    /// <param name="choice">Any number: chooses among those that run.</param>
    /// <returns>False when nothing ran.</returns>
    public bool Die(int choice)
    {
        var running = Enumerable.Range(0, truth.Length).Where(one => truth[one] == ResourceTruth.Running).ToArray();
        if (running.Length == 0) return false;
        truth[running[choice % running.Length]] = ResourceTruth.Stopped;
        return true;
    }

    /// <summary>Somebody kills a resource, or takes an address away.</summary>
    /// <param name="choice">Any number: chooses the resource.</param>
    /// <returns>The resource; null when it did not run.</returns>
    public ResourceDefinition? Kill(int choice)
    {
        var chosen = choice % truth.Length;
        if (truth[chosen] != ResourceTruth.Running) return null;
        truth[chosen] = ResourceTruth.Stopped;
        return resources[chosen];
    }

    /// <summary>Whether an interface has a carrier.</summary>
    public bool HasCarrier(int medium) => !active.Exists(fault =>
        (fault.Kind == FaultKind.NoCarrier && (fault.Medium < 0 || fault.Medium == medium))
        || !HostPaths.Of(fault).HasLink);

    /// <summary>What a start of a resource would lack now; empty: nothing.</summary>
    /// <param name="resource">The resource.</param>
    /// <param name="unseen">Also what only a start finds out.</param>
    public WaitCondition Lacks(int resource, bool unseen = true)
    {
        if (active.Count == 0) return WaitCondition.None;
        if (resources[resource].IsVip && !HasCarrier(AddressMedium)) return WaitMessages.WaitForCarrier("eth0");
        foreach (var fault in active)
        {
            if (resources[resource].IsVip && !HostPaths.Of(fault).HasDefaultRoute)
                return WaitMessages.WaitForDevice("a default route");
            if (fault.Kind == FaultKind.ThingMissing && fault.Amount % truth.Length == resource
                && (unseen || IsSeen(fault))) return WaitMessages.WaitForDevice($"/dev/{resources[resource].Id}");
        }

        return WaitCondition.None;
    }

    /// <summary>The machine lost power: nothing runs any more.</summary>
    public void PowerLost()
    {
        underWay.Clear();
        Array.Fill(truth, ResourceTruth.Stopped);
    }

    // All addresses are on eth0.
    private const int AddressMedium = 0;

    private static bool IsSeen(Fault fault) => fault.Amount >= 500;

    private WaitCondition WhatIsMissing(OperationKind kind, int resource)
    {
        if (active.Count == 0) return WaitCondition.None;
        var isVip = resources[resource].IsVip;
        if (!isVip && active.Exists(static fault => fault.Kind == FaultKind.NoProcess))
            return WaitMessages.WaitForSystemResource(SystemResource.Processes);
        // Whether an address without carrier serves, nobody can tell.
        return kind == OperationKind.Start || (isVip && kind == OperationKind.Monitor && !HasCarrier(AddressMedium))
            ? Lacks(resource) : WaitCondition.None;
    }

    private void Succeed(OperationRun run, int resource)
    {
        var lies = Strikes(FaultKind.LyingOperations);
        run.Outcome = OperationOutcome.Succeeded;
        run.Truth = lies ? truth[resource] : run.Kind switch
        {
            OperationKind.Start => ResourceTruth.Running,
            OperationKind.Stop => ResourceTruth.Stopped,
            OperationKind.Probe or OperationKind.Monitor => truth[resource],
            OperationKind.Announce => truth[resource],
            OperationKind.Cancel or OperationKind.Fence => throw NoOperation(run.Kind),
        };
    }

    private OperationOutcome ProbeOutcome(int resource)
    {
        var runs = this[resource] is ResourceTruth.Running or ResourceTruth.Stopping;
        if (Strikes(FaultKind.LyingOperations)) runs = !runs;
        return runs ? OperationOutcome.Succeeded : OperationOutcome.NotRunning;
    }

    private ResourceTruth AfterFailure(int resource, OperationKind kind, int otherwisePerMille) => kind switch
    {
        OperationKind.Start => random.Chance(otherwisePerMille, 1000) ? ResourceTruth.Running : ResourceTruth.Stopped,
        OperationKind.Stop => random.Chance(otherwisePerMille, 1000) ? ResourceTruth.Stopped : truth[resource],
        OperationKind.Probe or OperationKind.Monitor => truth[resource],
        OperationKind.Announce => truth[resource],
        OperationKind.Cancel or OperationKind.Fence => throw NoOperation(kind),
    };

    private static InvalidOperationException NoOperation(OperationKind kind) =>
        new($"{kind} is nothing a host does to a resource");

    private bool Fails(OperationKind kind) => kind switch
    {
        OperationKind.Start => Strikes(FaultKind.FailingStarts),
        OperationKind.Stop => Strikes(FaultKind.FailingStops),
        OperationKind.Probe or OperationKind.Monitor => Strikes(FaultKind.FailingProbes),
        OperationKind.Announce => Strikes(FaultKind.FailingStarts),
        OperationKind.Cancel or OperationKind.Fence => throw NoOperation(kind),
    };

    private bool Strikes(FaultKind kind)
    {
        var perMille = Strength(kind);
        return perMille > 0 && random.Chance(perMille, 1000);
    }

    private int Strength(FaultKind kind)
    {
        var strongest = 0;
        foreach (var fault in active)
        {
            if (fault.Kind == kind) strongest = Math.Max(strongest, fault.Amount);
        }

        return strongest;
    }

    private long Duration(RunOperation request)
    {
        var vip = request.Resource.IsVip;
        var (low, high) = request.Kind switch
        {
            OperationKind.Probe or OperationKind.Monitor => vip ? (1, 4) : (5, 40),
            OperationKind.Start => vip ? (1, 8) : (40, 400),
            OperationKind.Stop => vip ? (1, 8) : (20, 200),
            OperationKind.Announce => (1, 4),
            OperationKind.Cancel or OperationKind.Fence => throw NoOperation(request.Kind),
        };
        return random.Next(low * 1000, high * 1000) * (long)Slowness;
    }

    private int Slowness => Math.Max(1, Strength(FaultKind.SlowOperations));
}
