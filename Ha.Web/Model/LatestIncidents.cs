namespace Ha.Web.Model;

/// <summary>The incidents of the overview.</summary>
/// <param name="Open">The newest open incidents.</param>
/// <param name="Resolved">The newest resolved incidents, of any age.</param>
public sealed record LatestIncidents(ImmutableArray<Incident> Open, ImmutableArray<Incident> Resolved)
{
    public const int MaxShown = 3;

    /// <summary>The API path of the open incidents. One more than is shown reveals that there are more.</summary>
    public static readonly string OpenPath = $"api/v1/incidents?state=open&limit={MaxShown + 1}";

    private static readonly string ResolvedPath = $"api/v1/incidents?state=resolved&limit={MaxShown + 1}";
    private static readonly TimeSpan ShownFor = TimeSpan.FromHours(24);

    /// <summary>Reads the two states separately, so that newer incidents cannot displace an open one.</summary>
    public static async Task<ApiResponse<LatestIncidents>> ReadAsync(
        ApiReader reader, CancellationToken cancellationToken)
    {
        var open = await reader.OfAnyAsync<Page<Incident>>(OpenPath, cancellationToken);
        if (open.Value is null) return new(open.Api, null, open.Fault);
        var resolved = await reader.OfAnyAsync<Page<Incident>>(ResolvedPath, cancellationToken);
        return new(
            resolved.Api, resolved.Value is { } page ? new(open.Value.Items, page.Items) : null, resolved.Fault);
    }

    /// <summary>The open incidents, then those that ended in the last 24 hours.</summary>
    public List<Incident> Recent(DateTimeOffset now) =>
    [
        // An incident that ended between the two reads is in both lists.
        .. Open.ExceptBy(Resolved.Select(static incident => incident.Id), static incident => incident.Id),
        .. Resolved.Where(incident => now - incident.EndedAt < ShownFor),
    ];
}
