using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// The oracle: knows what every agent asked its machine to do and what really happened, and never looks into an
/// engine. It keeps the books (<see cref="ClusterRecords"/>) and has each rule look at them; a rule is a class.
/// </summary>
public sealed class SafetyChecker
{
    private readonly ImmutableArray<NodeRecords> nodes;
    private readonly ImmutableArray<Place> places;
    private readonly Hearing hearing;
    private readonly Coverage coverage;
    private readonly GroupOrderRule order;
    private readonly QuorumRule quorum;
    private readonly OwnershipRule ownership;

    /// <summary>A cluster in which nothing runs and no agent lives.</summary>
    public SafetyChecker(SimulationProfile profile, Hearing hearing, Coverage coverage)
    {
        (this.hearing, this.coverage) = (hearing, coverage);
        Cluster = new ClusterRecords(profile, hearing, coverage);
        (nodes, places) = (Cluster.Nodes, Cluster.Places);
        HandsOff = new HandsOffRule(Cluster);
        Ties = new TieRule(Cluster, HandsOff);
        order = new GroupOrderRule(Cluster, HandsOff);
        Configuration = new ConfigurationRule(Cluster, HandsOff);
        Fencing = new FencingRule(Cluster);
        Confirmations = new ConfirmationRule(Cluster);
        quorum = new QuorumRule(Cluster, HandsOff);
        Outages = new OutageRule(Cluster, HandsOff, Ties, Configuration, Fencing);
        ownership = new OwnershipRule(Cluster, HandsOff, Configuration, Fencing, Outages);
        Steps = new StepRule(Cluster, HandsOff, Configuration, Confirmations);
    }

    /// <summary>What happened.</summary>
    public ClusterRecords Cluster { get; }

    /// <summary>Told what each node knows of who may touch what.</summary>
    public HandsOffRule HandsOff { get; }

    /// <summary>What groups mean for each other.</summary>
    public TieRule Ties { get; }

    /// <summary>Told of every configuration.</summary>
    public ConfigurationRule Configuration { get; }

    /// <summary>Told of every fence device at work.</summary>
    public FencingRule Fencing { get; }

    /// <summary>Told what operators confirm.</summary>
    public ConfirmationRule Confirmations { get; }

    /// <summary>Told how health checks fare.</summary>
    public OutageRule Outages { get; }

    /// <summary>Told what each step asks for.</summary>
    public StepRule Steps { get; }

    /// <summary>When an agent last asked for a start or stop.</summary>
    public long LastChangeAskedAt { get; private set; }

    /// <summary>An agent began a life with a generation from its disk.</summary>
    public void LifeStarted(long now, int node, uint generation)
    {
        var books = nodes[node];
        if (generation <= books.Generation && !books.IsSetBack)
            Fail("S6 generation", now, $"{Name(node)} starts with generation {generation} after {books.Generation}");
        Cluster.LastLifeChange = now;
        books.IsSetBack = false;
        books.BeginGeneration(generation);
        books.LifeSince = now;
        hearing.LifeStarted(now, node);
        Confirmations.ForgetConfirmationsOf(node);
    }

    /// <summary>An agent's life is over: killed, or it left.</summary>
    public void LifeEnded(long now, int node)
    {
        Cluster.LastLifeChange = now;
        // They may have met in its last moments.
        Fencing.NoteMeetings(now);
        nodes[node].EndGeneration();
        hearing.LifeEnded(now, node);
    }

    /// <summary>The machine lost power: nothing is active there any more.</summary>
    public void PowerLost(long now, int node)
    {
        if (Cluster.Holds(node)) coverage.Reach(CoverageMark.HolderLostPower);
        var books = nodes[node];
        if (books.Alive) LifeEnded(now, node);
        // A watchdog's bound takes the place of a confirmation (docs/internals/partition-handling.md); a device must
        // confirm.
        for (var resource = 0; resource < places.Length; resource++)
        {
            books.HeldWhenLost[resource] |= books.MayBeActive[resource] && Cluster.Profile.Safety.Watchdog is null;
            if (books.MayBeActive[resource]) books.GoneAt[resource] = now;
        }

        books.MetAllSinceBoot = false;
        books.StopFailedSince = -1;
        Array.Clear(books.MayBeActive);
    }

    /// <summary>The agent was asked to stop: from now on a halt is expected.</summary>
    public void ShutdownAsked(int node) => nodes[node].ShutdownAsked = nodes[node].GivesUp = true;

    /// <summary>The agent stops running for a while.</summary>
    public void Paused(long now, int node)
    {
        nodes[node].IsBehind = true;
        hearing.Paused(now, node);
    }

    /// <summary>The agent runs again.</summary>
    /// <param name="now">World time.</param>
    /// <param name="node">The node.</param>
    /// <param name="unnoticed">What of the pause its own loop could not tell from sleeping, in microseconds.</param>
    public void Resumed(long now, int node, long unnoticed) => hearing.Resumed(now, node, unnoticed);

    /// <summary>The agent has read all that came during its pause.</summary>
    public void CaughtUp(int node) => nodes[node].CatchUp();

    /// <summary>An agent asked its machine for an operation.</summary>
    public void OperationAsked(long now, int node, RunOperation request)
    {
        var books = nodes[node];
        if (!Cluster.TryFind(request.Resource.Id, out var resource))
            Fail("S8 operation", now, $"{Name(node)} runs {request.Kind} of unknown {request.Resource.Id}");
        if (request.Number <= books.LastOperation)
            Fail("S8 numbers", now, $"{Name(node)} runs operation {request.Number} after {books.LastOperation}");
        books.LastOperation = request.Number;
        if (books.UnderWay[resource] is { } other)
        {
            Fail("S8 one at a time", now,
                $"{Name(node)} runs {request.Kind} of {request.Resource.Id} while {other} of it is under way");
        }

        books.UnderWay[resource] = request.Kind;
        HandsOff.CheckHandsOff(now, node, resource, request.Kind);
        if (request.Kind is OperationKind.Start or OperationKind.Stop) LastChangeAskedAt = now;
        if (request.Kind == OperationKind.Start)
        {
            StartAsked(now, node, resource, request.IsEarly);
        }
        else if (request.Kind == OperationKind.Stop)
        {
            order.CheckStopOrder(now, node, resource);
            Ties.CheckStoppedBefore(now, node, resource);
        }
        else if (request.Kind == OperationKind.Announce)
        {
            order.CheckAnnounce(now, node, resource);
        }
    }

    /// <summary>An operation ended and its agent, still in the life that asked, is told.</summary>
    public void OperationEnded(long now, int node, OperationRun run)
    {
        var books = nodes[node];
        var resource = run.ResourceIndex;
        books.UnderWay[resource] = null;
        if (!run.WaitsFor.IsNone)
        {
            Cluster.NotCarriedOut(now, node, run);
            return;
        }

        CountOutcome(run.Kind, run.Outcome);
        if (run.Kind == OperationKind.Announce) return;
        var good = run.Outcome is OperationOutcome.Succeeded or OperationOutcome.NotRunning;
        if (!good) Cluster.NoteFailure(now, places[resource].Group);
        if (run.Kind == OperationKind.Monitor && run.Outcome == OperationOutcome.NotRunning)
            Cluster.NoteDeath(now, node, places[resource].Group);
        books.Note(now, resource, run.Kind, run.Outcome, good);
    }

    /// <summary>Looks at what lasts.</summary>
    /// <param name="now">World time.</param>
    /// <param name="tick">Time since the last look, in microseconds.</param>
    /// <param name="quiet">Whether no fault acts on the network.</param>
    /// <param name="mute">Whether nodes hear each other, but long messages do not get through.</param>
    public void Inspect(long now, long tick, bool quiet, bool mute = false)
    {
        // As long as a node that is gone is not judged dead, the others may wait for it before they agree on anything.
        var settled = hearing.IsSettled(now) && !mute && AllAbsentAreMissed(now);
        Cluster.ForgetTroubles(now);
        HandsOff.NoteStops(now, quiet && !mute);
        Fencing.NoteMeetings(now);
        quorum.InspectMinorities(now);
        Configuration.InspectConfigurations(now, tick, settled);
        Confirmations.InspectConfirmations(now);
        Ties.NoteWholeGroups(now);
        for (var node = 0; node < nodes.Length; node++) HandsOff.MarkHandsOff(node);
        for (var group = 0; group < Cluster.Profile.Groups.Length; group++)
        {
            if (!Cluster.Profile.Groups[group].IsClone) ownership.InspectGroup(now, tick, group, settled, quiet);
        }
    }

    private bool AllAbsentAreMissed(long now)
    {
        for (var absent = 0; absent < nodes.Length; absent++)
        {
            for (var node = 0; !nodes[absent].Alive && node < nodes.Length; node++)
            {
                if (!nodes[node].Alive) continue;
                if (!hearing.SilentNow(now, node, absent) || hearing.IsMisled(now, node, absent)) return false;
                // Whom it has never heard it waits for longer.
                if (!hearing.SeenInThisGeneration(node, absent) && hearing.RunningTime(now, node)
                    < Micros.From(Cluster.Profile.Initdead) + Micros.From(Cluster.Profile.Keepalive)) return false;
            }
        }

        return true;
    }

    private void StartAsked(long now, int node, int resource, bool isEarly)
    {
        var books = nodes[node];
        var place = places[resource];
        if (!books.Probed[resource])
            Fail("S2 probe first", now, $"{Name(node)} starts {place.Id} before a probe of it answered in this life");
        ownership.CheckPeersWereAwaited(now, node, place);
        Configuration.CheckNoConflict(now, node, resource);
        order.CheckStartOrder(now, node, resource);
        if (place.Position == 0) Ties.CheckStartedAfter(now, node, place.Group);
        quorum.CheckMajority(now, node, resource);
        if (isEarly) ownership.CheckEarlyTakeover(now, node, place);
        else if (!place.IsClone) ownership.CheckOwnership(now, node, place, resource);
        if (!books.MayBeActive[resource]) books.ActiveSince[resource] = now;
        books.StartedInThisLife[resource] |= !books.MayBeActive[resource];
        books.MayBeActive[resource] = true;
        books.TookEarly[resource] = isEarly;
        // Ordered before it was told that it has to leave.
        books.GivesUp = books.ShutdownAsked;
    }

    private void CountOutcome(OperationKind kind, OperationOutcome outcome)
    {
        if (outcome is OperationOutcome.Succeeded or OperationOutcome.NotRunning) return;
        var hung = outcome == OperationOutcome.TimedOut;
        if (kind == OperationKind.Start) coverage.Reach(hung ? CoverageMark.StartHung : CoverageMark.StartFailed);
        else if (kind == OperationKind.Stop) coverage.Reach(hung ? CoverageMark.StopHung : CoverageMark.StopFailed);
        else if (kind == OperationKind.Probe) coverage.Reach(CoverageMark.ProbeFailed);
    }

    private static string Name(int node) => SimulationProfile.NodeName(node);

    private static void Fail(string rule, long now, string text) =>
        throw new ViolationException(new Violation(rule, now, text));
}
