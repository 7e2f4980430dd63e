namespace Ha.Core.Contracts;

/// <summary>The availability of the virtual IPs and services: the response of <c>GET /api/v1/availability</c>.
/// </summary>
/// <param name="At">The end of all periods, UTC.</param>
/// <param name="Items">One entry for each configured virtual IP.</param>
public sealed record Availability(DateTimeOffset At, ImmutableArray<AddressAvailability> Items)
{
    /// <summary>One entry for each load-balanced service.</summary>
    public ImmutableArray<ServiceAvailability> Services { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The availability of one load-balanced service. The outages of its virtual IPs count too.</summary>
/// <param name="Service">The name of the service.</param>
/// <param name="Day">The last 24 hours.</param>
/// <param name="Month">The last 30 days.</param>
/// <param name="Year">The last 365 days.</param>
public sealed record ServiceAvailability(
    string Service, AvailabilityPeriod Day, AvailabilityPeriod Month, AvailabilityPeriod Year);

/// <summary>The availability of one virtual IP.</summary>
/// <param name="Address">The virtual IP.</param>
/// <param name="Group">The group that contains it.</param>
/// <param name="Day">The last 24 hours.</param>
/// <param name="Month">The last 30 days.</param>
/// <param name="Year">The last 365 days.</param>
public sealed record AddressAvailability(
    string Address, string Group, AvailabilityPeriod Day, AvailabilityPeriod Month, AvailabilityPeriod Year);

/// <summary>The availability in one period.</summary>
/// <param name="From">The start of the period or, if that is later, of the records; UTC.</param>
/// <param name="Percent">The share of the time without an unplanned outage, 0 to 100.</param>
/// <param name="Outages">The number of unplanned outages.</param>
/// <param name="OutageSeconds">Their total duration.</param>
/// <param name="PlannedOutages">The number of outages that planned work or drills caused.</param>
/// <param name="PlannedSeconds">Their total duration. It does not lower <paramref name="Percent"/>.</param>
public sealed record AvailabilityPeriod(
    DateTimeOffset From, double Percent, int Outages, double OutageSeconds, int PlannedOutages, double PlannedSeconds);
