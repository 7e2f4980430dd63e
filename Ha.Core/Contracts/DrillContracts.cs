namespace Ha.Core.Contracts;

/// <summary>The switchover or failure that a drill causes on the active node.</summary>
public enum DrillKind
{
    /// <summary>A switchover of the group to the other node.</summary>
    Move = 0,

    /// <summary>The agent is killed, and its service restarts it.</summary>
    KillAgent = 1,

    /// <summary>The node is isolated from the network for a few seconds.</summary>
    Cut = 2,

    /// <summary>HAProxy is killed.</summary>
    KillHaproxy = 3,
}

/// <summary>
/// Requests a failover drill: the body of <c>POST /api/v1/drills</c>, also sent by <c>ha-agent drill</c>.
/// </summary>
public sealed record DrillRequest
{
    /// <summary>The kind of drill.</summary>
    public required DrillKind Kind { get; init; }

    /// <summary>The group to test. Default: the first group with a virtual IP.</summary>
    public string? Group { get; init; }

    /// <summary>The TCP port that clients connect to. Default: HAProxy's port, otherwise 80.</summary>
    public int? Port { get; init; }

    /// <summary>Run the drill even if the node will be fenced. Default: false.</summary>
    public bool? Force { get; init; }

    /// <summary>The reason, shown in events. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>A message between the agents of a drill.</summary>
/// <param name="Id">Id of the drill.</param>
/// <param name="Step">The request or response.</param>
/// <param name="Request">The drill.</param>
/// <param name="Actor">The user who started the drill.</param>
/// <param name="Refusal">With <see cref="DrillStep.Answer"/>: why the node declines; null if it accepts.</param>
public sealed record DrillMessage(string Id, DrillStep Step, DrillRequest Request, string Actor, string? Refusal);

/// <summary>Steps of a drill between two nodes.</summary>
public enum DrillStep
{
    /// <summary>Lead the drill and measure the effect on clients.</summary>
    Begin = 0,

    /// <summary>Report whether the fault can be injected on this node.</summary>
    Ask = 1,

    /// <summary>The response to <see cref="Ask"/>.</summary>
    Answer = 2,

    /// <summary>Inject the fault now.</summary>
    Do = 3,
}

/// <summary>The report of a failover drill, including its effect on clients.</summary>
public sealed record DrillReport
{
    /// <summary>The drill id, unique in the cluster.</summary>
    public required string Id { get; init; }

    /// <summary>The kind of drill.</summary>
    public required DrillKind Kind { get; init; }

    /// <summary>The tested group.</summary>
    public required string Group { get; init; }

    /// <summary>The target of the test connections, <c>address:port</c>.</summary>
    public required string Address { get; init; }

    /// <summary>The node that was active when the drill started, and was its target.</summary>
    public required string On { get; init; }

    /// <summary>The node that opened the test connections.</summary>
    public required string From { get; init; }

    /// <summary>The user who started the drill.</summary>
    public required string Actor { get; init; }

    /// <summary>When the drill started, UTC.</summary>
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>When the drill ended, UTC; null while it runs, or if its node failed meanwhile.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The number of connection attempts.</summary>
    public int Tried { get; init; }

    /// <summary>The number of failed connection attempts.</summary>
    public int Failed { get; init; }

    /// <summary>The longest period without a successful new connection, in ms.</summary>
    public double LongestMs { get; init; }

    /// <summary>The active node after the drill; null if none.</summary>
    public string? ServedBy { get; init; }

    /// <summary>The problem that the drill found; null if it passed.</summary>
    public string? Problem { get; init; }

    /// <summary>The report as the data of an event, which is how it is stored.</summary>
    public ImmutableSortedDictionary<string, string> ToData()
    {
        var data = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        data["id"] = Id;
        data["kind"] = Kind.ToString();
        data["group"] = Group;
        data["address"] = Address;
        data["on"] = On;
        data["from"] = From;
        data["actor"] = Actor;
        data["startedAt"] = StartedAt.ToString("O", CultureInfo.InvariantCulture);
        data["tried"] = Tried.ToString(CultureInfo.InvariantCulture);
        data["failed"] = Failed.ToString(CultureInfo.InvariantCulture);
        data["longestMs"] = LongestMs.ToString("0.0", CultureInfo.InvariantCulture);
        if (ServedBy is { } servedBy) data["servedBy"] = servedBy;
        if (Problem is { } problem) data["problem"] = problem;
        return data.ToImmutable();
    }

    /// <summary>The report that an event carries; null when it carries none.</summary>
    public static DrillReport? Of(ClusterEvent happened)
    {
        if (happened.Kind is not (EventKind.DrillBegan or EventKind.DrillEnded)) return null;
        string? Fact(string name) => happened.Data.GetValueOrDefault(name);
        if (!Enum.TryParse<DrillKind>(Fact("kind"), out var kind) || Fact("id") is not { } id
            || !DateTimeOffset.TryParse(Fact("startedAt"), CultureInfo.InvariantCulture, out var startedAt))
            return null;
        return new DrillReport
        {
            Id = id, Kind = kind, Group = Fact("group") ?? "", Address = Fact("address") ?? "", On = Fact("on") ?? "",
            From = Fact("from") ?? "", Actor = Fact("actor") ?? "", StartedAt = startedAt,
            EndedAt = happened.Kind == EventKind.DrillEnded ? happened.At : null,
            Tried = int.TryParse(Fact("tried"), CultureInfo.InvariantCulture, out var tried) ? tried : 0,
            Failed = int.TryParse(Fact("failed"), CultureInfo.InvariantCulture, out var failed) ? failed : 0,
            LongestMs = double.TryParse(Fact("longestMs"), CultureInfo.InvariantCulture, out var longest) ? longest : 0,
            ServedBy = Fact("servedBy"), Problem = Fact("problem"),
        };
    }
}
