using Ha.Core.Contracts;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// What every agent asked its machine to do and what really happened, and for how long what went wrong with a group
/// excuses anything: where an operator looks after the cluster, until he has cleaned up; unattended, until the cluster
/// has had to try again. <see cref="SafetyChecker"/> keeps these books, the rules read them.
/// </summary>
public sealed class ClusterRecords
{
    // What an imported haresources sets.
    private const int MigrationThreshold = 3;

    // The longest pause between two tries when no node is left, and some more.
    private const long MaxPause = 40 * Micros.Second;

    // What was missing and has come: the driver tells most of it at once, the rest is tried again each few seconds.
    private const long InspectAgain = 8 * Micros.Second;

    private readonly Dictionary<string, int> indexById = new(StringComparer.Ordinal);

    // Number of the first group that each group is tied to, however far away; its own when there is none.
    private readonly int[] families;
    private readonly int[,] deaths;
    private readonly long[] excusedUntil;

    /// <summary>A cluster in which nothing runs and no agent lives.</summary>
    public ClusterRecords(SimulationProfile profile, Hearing hearing, Coverage coverage)
    {
        (Profile, Hearing, Coverage) = (profile, hearing, coverage);
        var places = ImmutableArray.CreateBuilder<Place>();
        for (var group = 0; group < profile.Groups.Length; group++)
        {
            for (var position = 0; position < profile.Groups[group].Resources.Length; position++)
            {
                var resource = profile.Groups[group].Resources[position];
                indexById.Add(resource.Id, places.Count);
                places.Add(new Place(resource.Id, group, position, places.Count - position, resource.IsVip,
                    profile.Groups[group].IsClone));
            }
        }

        Places = places.ToImmutable();
        Nodes = [.. Enumerable.Range(0, profile.Nodes).Select(_ => new NodeRecords(places.Count))];
        deaths = new int[profile.Nodes, profile.Groups.Length];
        excusedUntil = new long[profile.Groups.Length];
        FailedSinceCleanup = new bool[profile.Groups.Length];
        families = FindFamilies();
    }

    /// <summary>The cluster as it was drawn.</summary>
    public SimulationProfile Profile { get; }

    /// <summary>Who could hear whom.</summary>
    public Hearing Hearing { get; }

    /// <summary>Told what was reached.</summary>
    public Coverage Coverage { get; }

    /// <summary>The resources of all groups.</summary>
    public ImmutableArray<Place> Places { get; }

    /// <summary>The machines and their agents.</summary>
    public ImmutableArray<NodeRecords> Nodes { get; }

    /// <summary>Per group: whether something went wrong with it that still excuses what it does.</summary>
    public bool[] FailedSinceCleanup { get; }

    /// <summary>When a life last began or ended, or a device had its say.</summary>
    public long LastLifeChange { get; set; }

    /// <summary>Whether an operator has asked for a standby since all nodes were last set online.</summary>
    public bool StandbyAsked { get; set; }

    /// <summary>Whether an operator has ever given a command that moves groups.</summary>
    public bool MoveAsked { get; set; }

    /// <summary>
    /// How long two owners may go on once all agents hear each other, the network is in order and neither is busy with
    /// the group: the time to exchange reports and to agree on a view.
    /// </summary>
    public long ResolveLimit => Micros.Second + (2 * Micros.From(Profile.Keepalive));

    /// <summary>The same while packets are lost, late or damaged: many repetitions may be needed.</summary>
    public long NoisyResolveLimit => (4 * Micros.From(Profile.Deadtime)) + (10 * Micros.From(Profile.Keepalive));

    /// <summary>The same including the operations themselves.</summary>
    public long BusyResolveLimit => NoisyResolveLimit + (2 * Micros.From(Profile.SumOfTimeouts));

    /// <summary>How long nobody may run a group without a reason.</summary>
    public long OutageLimit => (4 * Micros.From(Profile.Keepalive)) + (2 * Micros.Second);

    /// <summary>When a running node last reached no neighbour; null if none has lost them.</summary>
    public long? LastIsolation { get; set; }

    /// <summary>Finds a resource in the flat order of all groups.</summary>
    public bool TryFind(string resource, out int index) => indexById.TryGetValue(resource, out index);

    /// <summary>Index of a resource in the flat order of all groups.</summary>
    public int IndexOf(string resource) => indexById[resource];

    /// <summary>Id of a resource.</summary>
    public string IdOf(int resource) => Places[resource].Id;

    /// <summary>Number of a group.</summary>
    public int IndexOfGroup(string group)
    {
        for (var index = 0; index < Profile.Groups.Length; index++)
        {
            if (Profile.Groups[index].Id == group) return index;
        }

        throw new ArgumentException($"a tie names {group}, which is no group", nameof(group));
    }

    /// <summary>Whether whatever excuses one group excuses the other: they are tied to each other, directly or not.
    /// </summary>
    public bool AreTied(int one, int other) => families[one] == families[other];

    /// <summary>Whether a group is tied to another.</summary>
    public bool IsTied(int group)
    {
        for (var other = 0; other < families.Length; other++)
        {
            if (other != group && AreTied(group, other)) return true;
        }

        return false;
    }

    /// <summary>
    /// Whether an operation on a group, or on one that is tied to it, failed since an operator last cleaned up.
    /// </summary>
    public bool HasFailed(int group)
    {
        for (var other = 0; other < families.Length; other++)
        {
            if (AreTied(group, other) && FailedSinceCleanup[other]) return true;
        }

        return false;
    }

    /// <summary>Whether anything may be active on a machine.</summary>
    public bool Holds(int node) => Array.IndexOf(Nodes[node].MayBeActive, true) >= 0;

    /// <summary>Whether a resource may be active on a machine.</summary>
    public bool MayBeActive(int node, int resource) => Nodes[node].MayBeActive[resource];

    /// <summary>Whether an agent lives and was not asked to stop.</summary>
    public bool IsThere(int node) => Nodes[node] is { Alive: true, ShutdownAsked: false };

    /// <summary>
    /// Whether a node is at work, with whatever group: one that probes or gives up what it has does nothing else before
    /// it is through.
    /// </summary>
    public bool IsBusy(int node)
    {
        foreach (var kind in Nodes[node].UnderWay)
        {
            if (kind is not null) return true;
        }

        return false;
    }

    /// <summary>Whether a resource of a group may be active on two machines; else which one has any of it, or -1.
    /// </summary>
    public bool HasTwoOwners(int group, out int first, out int second)
    {
        var any = -1;
        for (var resource = 0; resource < Places.Length; resource++)
        {
            if (Places[resource].Group != group) continue;
            first = -1;
            for (var node = 0; node < Nodes.Length; node++)
            {
                if (!Nodes[node].MayBeActive[resource]) continue;
                second = any = node;
                if (first >= 0) return true;
                first = node;
            }
        }

        first = any;
        second = -1;
        return false;
    }

    /// <summary>A resource of a group lacks something on every node that runs, as far as the machines know.</summary>
    public void Lacks(long now, int group) => Excuse(group, now + InspectAgain);

    /// <summary>The disk of a machine was set back to an earlier state.</summary>
    public void SetBack(int node) => Nodes[node].IsSetBack = true;

    /// <summary>An operation on a group has failed.</summary>
    public void NoteFailure(long now, int group) => Excuse(group, now + MaxPause);

    /// <summary>
    /// A service was found dead. Where it has died so often it is not started again while others can run it: with one
    /// node left, nowhere.
    /// </summary>
    public void NoteDeath(long now, int node, int group)
    {
        if (++deaths[node, group] >= MigrationThreshold) NoteFailure(now, group);
    }

    /// <summary>An operation lacked something: nothing has changed, and it is still to be done.</summary>
    public void NotCarriedOut(long now, int node, OperationRun run)
    {
        var books = Nodes[node];
        var resource = run.ResourceIndex;
        Excuse(Places[resource].Group, now + InspectAgain);
        Coverage.Reach(CoverageMark.OperationPutOff);
        if (run.Kind == OperationKind.Stop) books.Unresolved[resource] = books.CouldNotStop[resource] = true;
        // Nobody knows whether it runs before somebody could look.
        if (run.Kind == OperationKind.Probe) books.Unresolved[resource] = true;
        if (run.Kind != OperationKind.Start || books.Known[resource] != KnownState.Stopped) return;
        books.MayBeActive[resource] = false;
        books.GoneAt[resource] = now;
    }

    /// <summary>Unattended, what went wrong is forgotten when the cluster has had time to try again.</summary>
    public void ForgetTroubles(long now)
    {
        if (!Profile.Unattended) return;
        for (var group = 0; group < excusedUntil.Length; group++)
            FailedSinceCleanup[group] &= now < excusedUntil[group];
    }

    /// <summary>
    /// An operator's clean-up was accepted: earlier failures no longer excuse anything, unless there is a node that
    /// could not hear of it and remembers them.
    /// </summary>
    public void CleanedUp(long now, string? group)
    {
        if (!Hearing.IsSettled(now)) return;
        for (var index = 0; index < Profile.Groups.Length; index++)
        {
            if (group is not null && Profile.Groups[index].Id != group) continue;
            FailedSinceCleanup[index] = false;
            for (var node = 0; node < Nodes.Length; node++) deaths[node, index] = 0;
        }
    }

    private void Excuse(int group, long until)
    {
        FailedSinceCleanup[group] = true;
        excusedUntil[group] = Math.Max(excusedUntil[group], until);
    }

    private int[] FindFamilies()
    {
        var found = Enumerable.Range(0, Profile.Groups.Length).ToArray();
        foreach (var tie in Profile.Ties)
        {
            var (one, other) = (found[IndexOfGroup(tie.Group)], found[IndexOfGroup(tie.Other)]);
            for (var group = 0; group < found.Length; group++)
            {
                if (found[group] == Math.Max(one, other)) found[group] = Math.Min(one, other);
            }
        }

        return found;
    }
}
