using Ha.Web.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using HttpResults = Microsoft.AspNetCore.Http.Results;

namespace Ha.Web.Tests;

/// <summary>The routes of statistics.</summary>
internal sealed partial class FakeApi
{
    /// <summary>The report for a subject and range; null makes the storage unavailable.</summary>
    public Func<string, StatisticsRange, StatisticsReport?> Statistics { get; set; } = SampleStatistics.Report;

    public Func<StatisticsRange, OwnerHistory> Owners { get; set; } = SampleStatistics.Owners;

    /// <summary>False: the series and owners respond with 404, as in the released versions.</summary>
    public bool HasStatisticsRoutes { get; set; } = true;

    public ClusterSettings Settings { get; set; } = new([], [], []);

    public DoctorReport Doctor { get; set; } = new([]);

    private void MapStatistics()
    {
        app.MapGet("/api/v1/cluster-settings", () => FakeLoadBalancer.Json(Settings));
        app.MapGet("/api/v1/doctor", () => FakeLoadBalancer.Json(Doctor));
        app.Map("/api/v1/doctor/acknowledgements/{id?}", (string? id, HttpRequest request) =>
            CommandAsync($"{request.Method} finding {id}", request));
        app.MapGet("/api/v1/host", () => FakeLoadBalancer.Json(
            new HostUsage(snapshot.Node, "0.4.0", 12.5, new(900L << 20, 4L << 30), new(19L << 30, 20L << 30))));
        app.MapGet("/api/v1/statistics/trends", (string[] service) => PageOf<ServiceTrend>([.. service.Select(id =>
            new ServiceTrend(id, SampleStatistics.Report(id, StatisticsRange.All[0])
                .ValuesOf(StatisticsMetric.Requests)))]));
        app.MapGet("/api/v1/statistics", (string subject, string range) => !HasStatisticsRoutes ? HttpResults.NotFound()
            : Statistics(subject, StatisticsRange.Parse(range)!) is { } report
                ? HttpResults.Json(report, ApiSession.Json)
                : Problem(503, "Storage unavailable", "The database is locked."));
        app.MapGet("/api/v1/statistics/owners", (string range) => !HasStatisticsRoutes ? HttpResults.NotFound()
            : HttpResults.Json(Owners(StatisticsRange.Parse(range)!), ApiSession.Json));
        app.MapGet("/api/v1/statistics/subjects", (string? parent) => HttpResults.Json(new Page<StatisticsSubject>(
            parent is null
                ? [StatisticsSubject.Cluster, StatisticsSubject.Node("s1"), StatisticsSubject.Service("shop")]
                : [new StatisticsSubject(parent).Server("192.168.1.11:80")], null), ApiSession.Json));
    }
}
