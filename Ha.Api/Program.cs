using Ha.Api.AlertSettings;
using Ha.Api.AlertSetup;
using Ha.Api.Audit;
using Ha.Api.Backups;
using Ha.Api.Cluster;
using Ha.Api.Configuration;
using Ha.Api.Documentation;
using Ha.Api.Drills;
using Ha.Api.Fencing;
using Ha.Api.Groups;
using Ha.Api.Haproxy;
using Ha.Api.Health;
using Ha.Api.History;
using Ha.Api.Incidents;
using Ha.Api.Live;
using Ha.Api.LoadBalancer;
using Ha.Api.Masking;
using Ha.Api.Metrics;
using Ha.Api.Nodes;
using Ha.Api.Operations;
using Ha.Api.Resources;
using Ha.Api.Security;
using Ha.Api.SignIn;
using Ha.Api.Simulations;
using Ha.Api.Statistics;
using Ha.Api.Takeovers;
using Ha.Api.Users;
using Ha.Api.Webhooks;

namespace Ha.Api;

internal static class Program
{
    public static Task<int> Main(string[] args) =>
        Startup.RunAsync(CommandLine.Parse(args), Console.Out, Console.Error);

    /// <summary>Registers the services and builds the middleware pipeline.</summary>
    public static WebApplication Compose(WebApplicationBuilder builder, ApiOptions options)
    {
        var parts = builder.Services;
        ApiJson.AddTo(parts);
        RequestLimits.AddTo(builder, options);
        TlsCertificate.AddTo(builder, options);
        BearerAuthentication.AddTo(parts);
        UserParts.AddTo(parts);
        SignInEndpoints.AddTo(parts);
        parts.AddRunning<AgentClient>();
        parts.AddSingleton<DocumentLimiter>().AddSingleton<KnownSecrets>();
        HistoryProjection.AddTo(parts);
        MetricsEndpoint.AddTo(parts);
        parts.AddRunning<IncidentFeed>();
        IncidentParts.AddTo(parts);
        StatisticsEndpoints.AddTo(parts);
        OperationLog.AddTo(parts);
        AlertSettingsParts.AddTo(parts);
        LiveClients.AddTo(parts);
        DifferenceEndpoint.AddTo(parts);
        LoadBalancerRoutes.AddTo(parts);
        WebhookParts.AddTo(parts);
        AlertSetupParts.AddTo(parts);
        OpenApiDocument.AddTo(parts);

        var app = builder.Build();
        app.UseSecurityHeaders();
        app.UseStateHeaders();
        app.UseProblems();
        app.UseOpenApiDocument();
        app.UseAuthentication();
        app.Use(AuditLog.NoteAsync);
        app.Use(ConnectionSlot.NoteAsync);
        app.UseRateLimiter();
        app.UseAuthorization();
        app.UseLargeRequests();
        app.Use(static (context, next) => context.Request.Path == ApiOptions.HubPath
            ? context.RequestServices.GetRequiredService<LiveClients>().FollowAsync(context, next) : next(context));

        app.MapProbes();
        app.MapSignIn();
        app.MapMetrics();
        app.MapProblemTypes();
        app.MapHub<ClusterHub>(ApiOptions.HubPath, LiveClients.OverWebSockets);
        var api = app.MapGroup("/api/v1").AddEndpointFilter(KnownQuery.Filter)
            .AddEndpointFilter(MaskFilter.ApplyAsync).AddEndpointFilter(AuditReceivers.FilterAsync).WithRights()
            .WithProblems(ProblemType.Unauthorized, ProblemType.TooManyRequests, ProblemType.InternalError);
        api.MapCluster();
        api.MapVerdict();
        api.MapIncidents();
        api.MapStatistics();
        api.MapNodes();
        api.MapJitter();
        api.MapFencing();
        api.MapGroups();
        api.MapTakeovers();
        api.MapResources();
        api.MapHaproxy();
        api.MapLoadBalancer();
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
        api.MapTokenUsers();
        api.MapAccounts();
        api.MapOwnAccount();
        api.MapSingleSignOn();
        api.MapSignOuts();
        api.MapAudit();
        return app;
    }
}
