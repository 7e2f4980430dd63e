using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Monitoring.Incidents;

internal static class IncidentParts
{
    public static void AddTo(IServiceCollection parts)
    {
        parts.AddRunning<IncidentArchive>().AddRunning<SharedIncidents>().AddRunning<SharedObservationStarts>();
        parts.AddDatabase<IncidentsContext>("incidents.db", IncidentsMigrations.All);
    }
}
