using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Monitoring.Incidents;

internal static class IncidentParts
{
    public static void AddTo(IServiceCollection parts)
    {
        parts.AddRunning<IncidentArchive>().AddRunning<SharedIncidents>().AddRunning<SharedObservationStarts>();
        parts.AddSingleton(static provider => new SqliteFile<IncidentsContext>(
            provider.GetRequiredService<ApiOptions>().OwnFile("incidents.db"),
            static options => new IncidentsContext(options), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<IncidentsContext>>()));
    }
}
