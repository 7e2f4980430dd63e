using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using HttpResults = Microsoft.AspNetCore.Http.Results;

namespace Ha.Web.Tests;

/// <summary>The routes of incidents and availability.</summary>
internal sealed partial class FakeApi
{
    /// <summary>The archived incidents, newest first.</summary>
    public ImmutableArray<Incident> Incidents { get; set; } = [];

    public Availability Availability { get; set; } = new(SampleCluster.Then, []);

    public ImmutableArray<Silence> Silences { get; set; } = [];

    private void MapIncidents()
    {
        app.MapGet("/api/v1/silences", () => PageOf(Silences));
        foreach (var route in (string[])
            ["services/{id}/silence", "nodes/{id}/silence", "incidents/{id}/acknowledgement"])
        {
            app.MapMethods($"/api/v1/{route}", ["PUT", "DELETE"],
                (HttpRequest request) => CommandAsync($"{request.Method} {request.Path}", request));
        }

        app.MapGet("/api/v1/incidents", (HttpRequest request) => Archived(IncidentsOf(request.Query)));
        app.MapGet("/api/v1/incidents/{id}", (string id) =>
            Archived(Incidents.FirstOrDefault(incident => incident.Id == id || incident.MergedIds.Contains(id))));
        app.MapGet("/api/v1/availability", () => Archived(Availability));
    }

    private IResult Archived(object? value) => HistoryFailure?.Invoke()
        ?? (value is not null ? HttpResults.Json(value, ApiSession.Json) : Problem(404, "Not found", ""));

    private Page<Incident> IncidentsOf(IQueryCollection query)
    {
        var found = Incidents
            .Where(incident => query["state"] is not [{ } state] || incident.EndedAt is null == (state == "open"))
            .Where(incident => query["kind"] is [{ } kind]
                ? kind == JsonNamingPolicy.CamelCase.ConvertName($"{incident.Kind}")
                : incident.Kind != IncidentKind.Switchover).ToList();
        var begin = query["cursor"] is [{ } cursor] ? int.Parse(cursor) : 0;
        var limit = int.Parse(query["limit"]!);
        return new([.. found.Skip(begin).Take(limit)],
            begin + limit < found.Count ? $"/api/v1/incidents?cursor={begin + limit}" : null);
    }
}
