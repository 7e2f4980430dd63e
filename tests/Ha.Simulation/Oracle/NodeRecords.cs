using Ha.Core.Contracts;

namespace Ha.Simulation.Oracle;

/// <summary>What is known of one machine and of its agent's present life.</summary>
public sealed class NodeRecords(int resources)
{
    public uint Generation { get; private set; }

    public bool Alive { get; private set; }

    /// <summary>When its agent's present life began.</summary>
    public long LifeSince { get; set; }

    public long LastOperation { get; set; }

    public long LastEventNumber { get; set; }

    public bool ShutdownAsked { get; set; }

    public bool HaltSeen { get; set; }

    /// <summary>
    /// It said that it lost its authority, or it is leaving: it may stop addresses before what uses them.
    /// </summary>
    public bool GivesUp { get; set; }

    /// <summary>It decides while another node does not answer: what runs there waits for nobody.</summary>
    public bool DecidesAlone { get; set; }

    /// <summary>The members of its last view.</summary>
    public IReadOnlyList<string> Members { get; set; } = [];

    /// <summary>When it last began a transition with each node's report.</summary>
    public Dictionary<string, long> PlannedWithAt { get; } = [];

    public long MinuteOfEvents { get; set; }

    public int EventsInMinute { get; set; }

    public int AllEventsInMinute { get; set; }

    /// <summary>
    /// Survives the agent, not the machine: from the order to start until a stop or probe says otherwise.
    /// </summary>
    public bool[] MayBeActive { get; } = new bool[resources];

    /// <summary>Whether its agent started it in its present life: an earlier one had not left it running.</summary>
    public bool[] StartedInThisLife { get; } = new bool[resources];

    /// <summary>Whether its last start of a resource was an early takeover.</summary>
    public bool[] TookEarly { get; } = new bool[resources];

    /// <summary>From then on, its kernel accepts no new client of a virtual IP: the gate closes, or the lease ends.
    /// </summary>
    public long[] AcceptsUntil { get; } = [.. Enumerable.Repeat(long.MaxValue, resources)];

    /// <summary>When it was last started there while it was not active.</summary>
    public long[] ActiveSince { get; } = new long[resources];

    /// <summary>When it was last found gone, or stopped, there; 0: never.</summary>
    public long[] GoneAt { get; } = new long[resources];

    /// <summary>It was active when the machine lost its power, and nobody has confirmed that it is off.</summary>
    public bool[] HeldWhenLost { get; } = new bool[resources];

    /// <summary>Whether it has heard all other nodes at once since its machine booted.</summary>
    public bool MetAllSinceBoot { get; set; }

    /// <summary>Its disk is as it was in an earlier life: so may be the number of the next one.</summary>
    public bool IsSetBack { get; set; }

    /// <summary>When a stop failed there last since the machine booted; -1: none did.</summary>
    public long StopFailedSince { get; set; } = -1;

    public bool[] Probed { get; } = new bool[resources];

    public bool[] Unresolved { get; } = new bool[resources];

    /// <summary>Its stop failed, and it has neither stopped nor been probed since.</summary>
    public bool[] CouldNotStop { get; } = new bool[resources];

    public KnownState[] Known { get; } = new KnownState[resources];

    /// <summary>Its agent stands still, or has not yet read all that came meanwhile.</summary>
    public bool IsBehind { get; set; }

    /// <summary>A look found it changed while the agent stood still: it acts on packets before it reads that.</summary>
    public bool[] Unread { get; } = new bool[resources];

    public OperationKind?[] UnderWay { get; } = new OperationKind?[resources];

    public void BeginGeneration(uint generation)
    {
        Generation = generation;
        Alive = true;
        LastOperation = 0;
        LastEventNumber = 0;
        ShutdownAsked = false;
        HaltSeen = GivesUp = DecidesAlone = false;
        Forget();
    }

    public void EndGeneration()
    {
        Alive = false;
        Forget();
    }

    /// <summary>An operation has ended: what is known of its resource now.</summary>
    public void Note(long now, int resource, OperationKind kind, OperationOutcome outcome, bool good)
    {
        Unresolved[resource] = !good;
        if (!good && kind == OperationKind.Stop) StopFailedSince = now;
        // A monitor that finds it running does not make it stoppable.
        if (kind != OperationKind.Monitor || outcome == OperationOutcome.NotRunning)
            CouldNotStop[resource] = !good && kind == OperationKind.Stop;
        // What could be told to stop is known to be stopped, also where nobody could ask before; and what could not is
        // looked at like everything that is watched.
        if (kind == OperationKind.Probe || (good && kind is OperationKind.Stop or OperationKind.Monitor))
            Probed[resource] = true;
        if (!good)
        {
            // A probe that fails changes nothing; a start or stop that fails may have.
            if (kind is OperationKind.Start or OperationKind.Stop) Known[resource] = KnownState.Failed;
            return;
        }

        var runs = kind switch
        {
            OperationKind.Start => true,
            OperationKind.Stop => false,
            OperationKind.Probe or OperationKind.Monitor => outcome == OperationOutcome.Succeeded,
            OperationKind.Announce or OperationKind.Cancel or OperationKind.Fence =>
                throw new InvalidOperationException($"{kind} changes no resource"),
        };
        var found = runs ? KnownState.Running : KnownState.Stopped;
        Unread[resource] |=
            IsBehind && kind is OperationKind.Probe or OperationKind.Monitor && found != Known[resource];
        Known[resource] = found;
        if (MayBeActive[resource] && !runs) GoneAt[resource] = now;
        MayBeActive[resource] = runs;
        // A life that has looked, or stopped it, answers for what an earlier one held.
        if (!runs) HeldWhenLost[resource] = false;
    }

    /// <summary>The agent has read all that waited for it.</summary>
    public void CatchUp()
    {
        IsBehind = false;
        Array.Clear(Unread);
    }

    private void Forget()
    {
        CatchUp();
        Array.Clear(StartedInThisLife);
        Array.Clear(Probed);
        Array.Clear(Unresolved);
        Array.Clear(CouldNotStop);
        Array.Clear(Known);
        Array.Clear(UnderWay);
    }
}

/// <summary>What an agent found when it last looked, or did.</summary>
public enum KnownState
{
    Unknown = 0,
    Stopped = 1,
    Running = 2,
    Failed = 3,
}

/// <summary>Where a resource stands in the configuration.</summary>
public sealed record Place(
    string Id, int Group, int Position, int FirstOfGroup, bool IsVip, bool IsClone);
