using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Alerts.CheckIns;
using Ha.Api.Alerts.Settings;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Setup;

/// <summary>The cluster-wide mail server, dashboard URL and dead man's switch.</summary>
internal static class AlertSettingsEndpoints
{
    public static void MapAlertSettings(this RouteGroupBuilder api)
    {
        var settings = api.MapGroup("/alert-settings").WithTags("Alert settings").Need(Right.Configure);
        settings.MapGet("", static (SettingsInEffect effective) => TypedResults.Ok(effective.Overview()))
            .WithName("getAlertSettings").WithSummary("Get the alert settings")
            .WithDescription(
                "Returns the mail server and the dashboard URL with their sources, and the dead man's switch with " +
                "the last call of any node.");

        var changes = settings.MapGroup("").WithProblems(ProblemType.StorageUnavailable);
        changes.MapPut("/mail-server", SetMailServer).WithBodyProblems()
            .WithName("setMailServer").WithSummary("Set the mail server")
            .WithDescription(
                "Replaces the mail server on all nodes and overrides their 'Webhooks:Mail*' options. Queued mail is " +
                "retried immediately. The address restrictions of webhooks apply. To verify the server, test a " +
                "receiver of the format 'mail'.");
        changes.MapDelete("/mail-server", RemoveMailServer)
            .WithName("removeMailServer").WithSummary("Remove the mail server")
            .WithDescription("Also deletes the password. The 'Webhooks:Mail*' options of each node apply again.");
        changes.MapPut("/dashboard-url", SetDashboardUrl).WithBodyProblems()
            .WithName("setDashboardUrl").WithSummary("Set the dashboard URL")
            .WithDescription(
                "Alerts link to this URL followed by '/incidents/{id}'. Use an address that works while the virtual " +
                "IP is down.");
        changes.MapDelete("/dashboard-url", RemoveDashboardUrl)
            .WithName("removeDashboardUrl").WithSummary("Remove the dashboard URL")
            .WithDescription("Alerts then link to port 8080 of the node that sends them.");
        changes.MapPut("/dead-mans-switch", SetDeadMansSwitch).WithBodyProblems()
            .WithName("setDeadMansSwitch").WithSummary("Set the dead man's switch")
            .WithDescription(
                "One node calls the URL with GET, at once and then every minute, while the cluster is healthy. The " +
                "calls stop while health is 'down' or 'unknown', unless planned work is the cause. Warnings do not " +
                "stop them. The URL is returned with '***' after the host; send that form to keep it. The address " +
                "restrictions of webhooks apply.");
        changes.MapDelete("/dead-mans-switch", RemoveDeadMansSwitch)
            .WithName("removeDeadMansSwitch").WithSummary("Remove the dead man's switch")
            .WithDescription("Stops the calls. Pause the monitor first, or it reports an outage.");
        settings.MapPost("/dead-mans-switch/test", TestAsync).WithProblems(ProblemType.Conflict)
            .WithName("testDeadMansSwitch").WithSummary("Test the dead man's switch")
            .WithDescription(
                "Calls the URL once from the local node, even if the cluster is not healthy. The monitor counts it " +
                "as a regular call. 'error' is set if the call failed.");
    }

    private static RouteHandlerBuilder WithBodyProblems(this RouteHandlerBuilder endpoint) =>
        endpoint.WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge);

    private static Results<Ok<AlertSettingsOverview>, ProblemResult> SetMailServer(MailServerSettings settings,
        AlertSettingsStore store, TargetGuard guard, SettingsInEffect effective, HttpContext context)
    {
        var (before, server) = (store.MailServer, MailServerValidation.WithDefaults(settings));
        if (MailServerValidation.Check(server, before, guard) is { IsEmpty: false } errors)
            return ProblemResult.Malformed(errors);
        store.SetMailServer(server);
        AuditNote.Of(context).CompareMailServer(before, store.MailServer);
        return TypedResults.Ok(effective.Overview());
    }

    private static NoContent RemoveMailServer(AlertSettingsStore store, HttpContext context)
    {
        var before = store.MailServer;
        store.SetMailServer(null);
        AuditNote.Of(context).CompareMailServer(before, null);
        return TypedResults.NoContent();
    }

    private static Results<Ok<AlertSettingsOverview>, ProblemResult> SetDashboardUrl(
        UrlSetting setting, AlertSettingsStore store, SettingsInEffect effective, HttpContext context)
    {
        if (UrlValidation.DashboardError(setting.Url) is { } error)
            return ProblemResult.Malformed(new ProblemError("/url", error));
        var (before, url) = (store.DashboardUrl, new Uri(setting.Url).AbsoluteUri.TrimEnd('/'));
        store.SetDashboardUrl(url);
        AuditNote.Of(context).Compare("url", before, url);
        return TypedResults.Ok(effective.Overview());
    }

    private static NoContent RemoveDashboardUrl(AlertSettingsStore store, HttpContext context)
    {
        var before = store.DashboardUrl;
        store.SetDashboardUrl(null);
        AuditNote.Of(context).Compare("url", before, null);
        return TypedResults.NoContent();
    }

    private static Results<Ok<AlertSettingsOverview>, ProblemResult> SetDeadMansSwitch(UrlSetting setting,
        AlertSettingsStore store, TargetGuard guard, SettingsInEffect effective, HttpContext context)
    {
        var before = store.DeadMansSwitch.Url;
        // Keeping the URL is not a change, so it cannot undo a removal on the other side of a partition.
        if (before is not null && setting.Url == CheckInStatus.Mask(before))
            return TypedResults.Ok(effective.Overview());
        if (UrlValidation.DeadMansSwitchError(setting.Url, guard) is { } error)
            return ProblemResult.Malformed(new ProblemError("/url", error));
        store.SetDeadMansSwitch(setting.Url);
        AuditNote.Of(context).CompareSecretUrl(before, setting.Url);
        return TypedResults.Ok(effective.Overview());
    }

    private static NoContent RemoveDeadMansSwitch(AlertSettingsStore store, HttpContext context)
    {
        var before = store.DeadMansSwitch.Url;
        store.SetDeadMansSwitch(null);
        AuditNote.Of(context).CompareSecretUrl(before, null);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<CheckIn>, ProblemResult>> TestAsync(
        AlertSettingsStore store, CheckInSender sender, AgentClient agent, CancellationToken cancel)
    {
        if (store.DeadMansSwitch is not { Url: not null } setting)
            return new ProblemResult(ProblemType.Conflict, "The dead man's switch has no URL. Set one first.");
        var node = agent.State.Snapshot?.Node ?? Environment.MachineName;
        return TypedResults.Ok(await sender.CallAsync(setting, node, cancel));
    }
}
