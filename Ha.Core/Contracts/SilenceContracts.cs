namespace Ha.Core.Contracts;

/// <summary>An operator's request to hold back the alerts of a service, a node or an incident.</summary>
public sealed record Silence
{
    /// <summary>The longest silence. An acknowledgement lasts as long.</summary>
    public const int MaxDays = 30;

    /// <summary>What is silenced.</summary>
    public required SilenceKind Kind { get; init; }

    /// <summary>The id of the service or incident, or the node name.</summary>
    public required string Target { get; init; }

    /// <summary>The user who has set it.</summary>
    public required string Actor { get; init; }

    /// <summary>The user's reason; may be empty.</summary>
    public required string Reason { get; init; }

    /// <summary>When it was set, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>When it ends, UTC.</summary>
    public required DateTimeOffset Until { get; init; }

    /// <summary>Whether it acknowledges an incident, under any of its ids. A later problem or outage ends it.</summary>
    public bool Acknowledges(Incident incident) =>
        Kind == SilenceKind.Incident && (Target == incident.Id || incident.MergedIds.Contains(Target))
        && incident.Problems.All(entry => entry.StartedAt <= At) && incident.Outages.All(outage => outage.From <= At);
}

/// <summary>What a silence applies to.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<SilenceKind>))]
public enum SilenceKind
{
    /// <summary>The incidents that concern only silenced services.</summary>
    Service = 0,

    /// <summary>The incidents that concern only silenced nodes, unless they are critical.</summary>
    Node = 1,

    /// <summary>An acknowledged incident, unless it is critical or has a new problem.</summary>
    Incident = 2,
}

/// <summary>Silences a service or a node.</summary>
public sealed record SilenceRequest
{
    /// <summary>The end, within 30 days.</summary>
    public required DateTimeOffset Until { get; init; }

    /// <summary>The reason, for other users and the audit log.</summary>
    public string? Reason { get; init; }
}

/// <summary>Acknowledges an incident.</summary>
public sealed record AcknowledgementRequest
{
    /// <summary>A note for other users and the audit log.</summary>
    public string? Reason { get; init; }
}
