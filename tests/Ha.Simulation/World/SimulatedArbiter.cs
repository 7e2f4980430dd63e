using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Core.Protocol;
using Ha.Simulation.Faults;

namespace Ha.Simulation.World;

/// <summary>A question on its way to the arbiter and back.</summary>
/// <param name="Number">Number of the <see cref="QueryArbiter"/>.</param>
/// <param name="Node">Who asks.</param>
/// <param name="Generation">The life that asks.</param>
/// <param name="Want">Take or renew the grant, or give it back.</param>
/// <param name="TimesOutAt">When the asker gives up.</param>
public sealed record ArbiterRequest(long Number, int Node, uint Generation, bool Want, long TimesOutAt)
{
    /// <summary>A holder without an uplink offers the grant, and a peer with one claims it.</summary>
    public Uplink Uplink { get; init; }
}

/// <summary>
/// The arbiter: one linearizable register with a lease, on a machine of its own with its own clock. It may be down,
/// cut off from one side, stopped for a while, or lose its disk; then it begins a new epoch and grants nothing for a
/// whole lease, because somebody may still hold one of the old epoch.
/// </summary>
public sealed class SimulatedArbiter
{
    private readonly SplitMix64 random;
    private readonly long lease;
    private readonly int rate;
    private readonly List<Fault> active = [];
    private readonly (uint Generation, long Number)[] newest = new (uint, long)[SimulatedWorld.MaxNodes];
    private LeaseVoter voter = new(default);
    private int holder = -1;
    private long expiresAt;
    private long grantsFrom;
    private long epoch = 1;
    private long revision;

    /// <summary>Null unless the holder offers the grant.</summary>
    private bool? isClaimed;

    /// <summary>An arbiter that has granted nothing.</summary>
    /// <param name="lease">How long a grant holds.</param>
    /// <param name="random">Its own stream.</param>
    public SimulatedArbiter(TimeSpan lease, SplitMix64 random)
    {
        this.random = random;
        this.lease = Micros.From(lease);
        rate = random.Next(-500, 501);
    }

    /// <summary>Who holds an unexpired grant; -1: nobody.</summary>
    public int Holder(long now) => now < expiresAt ? holder : -1;

    /// <summary>Whether nothing keeps it from answering.</summary>
    public bool IsHealthy => active.Count == 0;

    /// <summary>A fault of the arbiter begins; others are ignored.</summary>
    public void Begin(long now, Fault fault)
    {
        if (fault.Kind == FaultKind.ArbiterLosesDisk) LoseDisk(now);
        else if (fault.Kind is FaultKind.ArbiterDown or FaultKind.ArbiterCut or FaultKind.ArbiterPaused)
            active.Add(fault);
    }

    /// <summary>It ends.</summary>
    public void End(Fault fault) => active.Remove(fault);

    /// <summary>
    /// When a question reaches the register; -1: never. A stopped arbiter hears it when it goes on, even if nobody
    /// waits for the answer any more.
    /// </summary>
    public long ReachedAt(long now, int node)
    {
        long goesOn = now;
        foreach (var fault in active)
        {
            if (fault.Kind == FaultKind.ArbiterDown) return -1;
            if (fault.Kind == FaultKind.ArbiterCut && (fault.Node < 0 || fault.Node == node)) return -1;
            if (fault.Kind == FaultKind.ArbiterPaused) goesOn = Math.Max(goesOn, fault.End);
        }

        return goesOn + random.Next(200, 15_000);
    }

    /// <summary>When a datagram of the lease by majority arrives, in either direction; null if it is lost.</summary>
    public long? VoteArrives(long now, int node) => ReachedAt(now, node) is >= 0 and var at ? at : null;

    /// <summary>Votes as the witness does, with the same code.</summary>
    public LeaseMessage? Vote(long now, in LeaseMessage request) => voter.Vote(request, (ulong)epoch, new(now));

    /// <summary>How long the answer travels.</summary>
    public long AnswerTakes() => random.Next(200, 15_000);

    /// <summary>Carries out a question: what it answers is true from this moment on.</summary>
    public ArbiterResponded Answer(long now, ArbiterRequest request)
    {
        // Questions overtake each other. What was given back before the last grant does not end that.
        if ((request.Generation, request.Number).CompareTo(newest[request.Node]) < 0)
            return Say(request, ArbiterGrant.Unknown);
        newest[request.Node] = (request.Generation, request.Number);
        var held = Holder(now);
        if (!request.Want)
        {
            if (held == request.Node) expiresAt = now;
            return Say(request, held >= 0 && held != request.Node ? ArbiterGrant.Others : ArbiterGrant.Unknown);
        }

        if (held >= 0 && held != request.Node)
        {
            if (request.Uplink == Uplink.Works && isClaimed == false) isClaimed = true;
            return Say(request, ArbiterGrant.Others);
        }

        if (now < grantsFrom) return Say(request, ArbiterGrant.Unknown);
        if (held != request.Node) revision++;
        isClaimed = request.Uplink == Uplink.Lost ? held == request.Node && isClaimed == true : null;
        holder = request.Node;
        // Its own clock is as wrong as any.
        expiresAt = now + lease + (lease * rate / 1_000_000);
        return Say(request, ArbiterGrant.Mine);
    }

    private void LoseDisk(long now)
    {
        epoch++;
        voter = new(new(now));
        revision = 0;
        holder = -1;
        expiresAt = 0;
        grantsFrom = now + lease + (lease / 500);
    }

    private ArbiterResponded Say(ArbiterRequest request, ArbiterGrant grant) => new()
    {
        Number = request.Number, Grant = grant, Epoch = epoch, Revision = revision,
        IsClaimed = grant == ArbiterGrant.Mine && isClaimed == true,
        Lease = grant == ArbiterGrant.Mine ? Micros.Span(lease) : TimeSpan.Zero,
    };
}
