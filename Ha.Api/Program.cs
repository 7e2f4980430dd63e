using Ha.Api.Access.Audit;
using Ha.Api.Access.Masking;
using Ha.Api.Access.Networks;
using Ha.Api.Access.Security;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Users;
using Ha.Api.Alerts.Settings;
using Ha.Api.Alerts.Setup;
using Ha.Api.Alerts.Silences;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Appliance;
using Ha.Api.Cluster.Backups;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Cluster.Drills;
using Ha.Api.Cluster.Fencing;
using Ha.Api.Cluster.Groups;
using Ha.Api.Cluster.History;
using Ha.Api.Cluster.Live;
using Ha.Api.Cluster.Nodes;
using Ha.Api.Cluster.Operations;
using Ha.Api.Cluster.Resources;
using Ha.Api.Cluster.Simulations;
using Ha.Api.Cluster.Status;
using Ha.Api.Cluster.Takeovers;
using Ha.Api.Doctor;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.LoadBalancing.Haproxy;
using Ha.Api.LoadBalancing.Requests;
using Ha.Api.LoadBalancing.Services;
using Ha.Api.Monitoring.Health;
using Ha.Api.Monitoring.Incidents;
using Ha.Api.Monitoring.Metrics;
using Ha.Api.Monitoring.Statistics;
using Ha.Api.Rest.Documentation;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;

namespace Ha.Api;

internal static class Program
{
    public static Task<int> Main(string[] args) =>
        Startup.RunAsync(CommandLine.Parse(args), Console.Out, Console.Error);

    /// <summary>Registers the services and builds the middleware pipeline.</summary>
    public static WebApplication Compose(WebApplicationBuilder builder, ApiOptions options)
    {
        var parts = builder.Services;
        NetworkAdmission.AddTo(parts);
        ApiJson.AddTo(parts);
        RequestLimits.AddTo(builder, options);
        BearerAuthentication.AddTo(parts);
        UserParts.AddTo(parts);
        SignInEndpoints.AddTo(parts);
        parts.AddRunning<AgentClient>();
        parts.AddSingleton<DocumentLimiter>().AddSingleton<KnownSecrets>().AddSingleton<Examination>();
        HistoryProjection.AddTo(parts);
        MetricsEndpoint.AddTo(parts);
        parts.AddRunning<IncidentFeed>();
        IncidentParts.AddTo(parts);
        StatisticsEndpoints.AddTo(parts);
        OperationLog.AddTo(parts);
        AlertSettingsParts.AddTo(parts);
        parts.AddRunning<SilenceStore>();
        LiveClients.AddTo(parts);
        DifferenceEndpoint.AddTo(parts);
        LoadBalancerRoutes.AddTo(parts);
        RequestLogEndpoint.AddTo(parts);
        WebhookParts.AddTo(parts);
        AlertSetupParts.AddTo(parts);
        ApplianceEndpoints.AddTo(parts);
        OpenApiDocument.AddTo(parts);

        var app = builder.Build();
        app.UseSecurityHeaders();
        app.UseNetworkGate();
        app.UseStateHeaders();
        app.UseProblems();
        app.UseOpenApiDocument();
        app.UseAuthentication();
        app.Use(AuditLog.NoteAsync);
        app.Use(ConnectionSlot.NoteAsync);
        app.UseRequestRate(options);
        app.UseAuthorization();
        app.Use(LimitedOperations.GateAsync);
        app.UseLargeRequests();
        app.Use(AcceptsResponse.ReduceAsync);
        app.Use(static (context, next) => context.Request.Path == ApiOptions.HubPath
            ? context.RequestServices.GetRequiredService<LiveClients>().FollowAsync(context, next) : next(context));

        app.MapProbes();
        app.MapSignIn();
        app.MapNetworks();
        app.MapMetrics();
        app.MapProblemTypes();
        app.MapHub<ClusterHub>(ApiOptions.HubPath, LiveClients.OverWebSockets);
        var api = app.MapGroup("/api/v1").AddEndpointFilter(KnownQuery.Filter)
            .AddEndpointFilter(MaskFilter.ApplyAsync).AddEndpointFilter(LimitedOperations.FilterAsync)
            .AddEndpointFilter(AuditReceivers.FilterAsync).WithRights()
            .WithProblems(ProblemType.MalformedRequest, ProblemType.Unauthorized, ProblemType.TooManyRequests,
                ProblemType.InternalError);
        api.MapCluster();
        api.MapVerdict();
        api.MapIncidents();
        api.MapStatistics();
        api.MapNodes();
        api.MapReboot();
        api.MapJitter();
        api.MapHost();
        api.MapSettings();
        api.MapFencing();
        api.MapGroups();
        api.MapTakeovers();
        api.MapResources();
        api.MapHaproxy();
        api.MapLoadBalancer();
        api.MapRequestLog();
        api.MapConfiguration();
        api.MapSimulations();
        api.MapConfigurationCheck();
        api.MapDrills();
        api.MapBackups();
        api.MapOperations();
        api.MapEvents();
        api.MapWebhooks();
        api.MapDeliveries();
        api.MapAlertSettings();
        api.MapSilences();
        api.MapAppliance();
        api.MapDoctor();
        api.MapTokenUsers();
        api.MapAccounts();
        api.MapOwnAccount();
        api.MapSingleSignOn();
        api.MapSignOuts();
        api.MapAudit();
        return app;
    }
}
