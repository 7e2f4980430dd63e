using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Monitoring.Incidents;

internal static class IncidentParts
{
    public static void AddTo(IServiceCollection parts)
    {
        parts.AddRunning<IncidentArchive>().AddRunning<SharedIncidents>().AddRunning<SharedObservationStarts>();
        parts.AddSingleton<ArchiveFile>();
    }
}
