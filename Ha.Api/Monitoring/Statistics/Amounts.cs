namespace Ha.Api.Monitoring.Statistics;

/// <summary>An amount that can be added over time and across nodes. The numbers are stored: only append.</summary>
internal enum Amount
{
    // The first nine are in the order of ProxyCounters.Counts.
    Requests = 0,
    Errors = 1,
    BytesIn = 2,
    BytesOut = 3,
    Status1xx = 4,
    Status2xx = 5,
    Status3xx = 6,
    Status4xx = 7,
    Status5xx = 8,

    /// <summary>The sum of the open connections of all readings.</summary>
    Connections = 9,

    /// <summary>The total response time of the <see cref="TimedRequests"/>.</summary>
    ResponseMs = 10,
    TimedRequests = 11,

    /// <summary>The number of readings of server states, or of a virtual IP's owner.</summary>
    Readings = 12,
    ServersUp = 13,
    ServersDown = 14,
    Heartbeats = 15,
    MissedHeartbeats = 16,
    DelayMicroseconds = 17,
}

/// <summary>The amounts of one subject in one period.</summary>
internal sealed class Amounts
{
    public const int Count = (int)Amount.DelayMicroseconds + 1;

    private readonly long[] values = new long[Count];

    public bool IsEmpty => !values.AsSpan().ContainsAnyExcept(0);

    public long this[Amount amount]
    {
        get => values[(int)amount];
        set => values[(int)amount] = value;
    }

    public void Add(Amounts other)
    {
        for (var i = 0; i < Count; i++) values[i] += other.values[i];
    }

    /// <summary>The rest after a part is removed. It is never negative, although the two are read moments apart.
    /// </summary>
    public Amounts Without(Amounts part)
    {
        var rest = new Amounts();
        for (var i = 0; i < Count; i++) rest.values[i] = Math.Max(0, values[i] - part.values[i]);
        return rest;
    }
}

/// <summary>The amounts of many subjects in one period, by subject id.</summary>
internal sealed class AmountTable() : Dictionary<string, Amounts>(StringComparer.Ordinal)
{
    /// <summary>The amounts of a subject, which is added if it is missing.</summary>
    public Amounts Of(string subject) => TryGetValue(subject, out var amounts) ? amounts : this[subject] = new();
}
