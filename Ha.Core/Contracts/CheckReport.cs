namespace Ha.Core.Contracts;

/// <summary>How a health check counts for placement.</summary>
public enum CheckVerdict
{
    /// <summary>No effect: too few probes so far.</summary>
    None,

    /// <summary>Healthy.</summary>
    Healthy,

    /// <summary>Unhealthy.</summary>
    Unhealthy,
}

/// <summary>A health check as a node reports it to its peers.</summary>
/// <param name="Id">Id of the check.</param>
/// <param name="State">The state on that node.</param>
/// <param name="Detail">The result of the last relevant probe, limited in length.</param>
/// <param name="Since">When the state last changed, by that node's wall clock.</param>
/// <param name="LastChange">The last change of the verdict, completing "check web on s1 ...".</param>
public sealed record CheckReport(string Id, CheckState State, string Detail, DateTimeOffset Since,
    [property: JsonPropertyName("story")] string LastChange)
{
    /// <summary>Whether the node can drain its connections despite the last failure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SparesConnections { get; init; }

    /// <summary>Whether the check is still unhealthy, although its last probe has passed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRepaired { get; init; }

    /// <summary>How the check counts for placement.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public CheckVerdict Verdict => VerdictOf(State);

    /// <summary>How a state counts for placement.</summary>
    public static CheckVerdict VerdictOf(CheckState state) => state switch
    {
        CheckState.Unknown => CheckVerdict.None,
        CheckState.Healthy or CheckState.Failing => CheckVerdict.Healthy,
        CheckState.Unhealthy or CheckState.Recovering or CheckState.Flapping => CheckVerdict.Unhealthy,
    };
}
