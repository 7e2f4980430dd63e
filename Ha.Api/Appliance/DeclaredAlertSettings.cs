using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Alerts.CheckIns;
using Ha.Api.Alerts.Settings;
using Ha.Api.Alerts.Setup;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Appliance;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Appliance;

/// <summary>The section <c>alerts</c>.</summary>
internal sealed class DeclaredAlertSettings(AlertSettingsStore store, TargetGuard guard) : IDeclaredSettings
{
    public IReplicator Replicator => store;

    public ApplianceDocument Export(ApplianceDocument document, ClaimsPrincipal caller, bool withSecrets) =>
        document with { Alerts = new(WithoutDefaults(store.MailServer), store.DashboardUrl, store.DeadMansSwitch.Url) };

    public void Plan(ApplianceDocument document, SettingsPlan plan)
    {
        if (document.Alerts is not { } alerts) return;

        var (server, pinged) = (store.MailServer, store.DeadMansSwitch.Url);
        Put(plan, "mailServer", "mail-server", (server, Complete(alerts.MailServer, server)),
            next => MailServerValidation.Check(next, server, guard), SettingChanges.CompareMailServer,
            store.SetMailServer);

        var link = UrlValidation.DashboardError(alerts.DashboardUrl) is null
            ? new Uri(alerts.DashboardUrl!).AbsoluteUri.TrimEnd('/') : alerts.DashboardUrl;
        Put(plan, "dashboardUrl", "dashboard-url", (store.DashboardUrl, link),
            static url => Errors(UrlValidation.DashboardError(url)),
            static (note, old, @new) => note.Compare("url", old, @new), store.SetDashboardUrl);

        var isKept = pinged is not null && alerts.DeadMansSwitchUrl is { } given
            && (given == SafeValues.Mask || given == CheckInStatus.Mask(pinged));
        Put(plan, "deadMansSwitchUrl", "dead-mans-switch", (pinged, isKept ? pinged : alerts.DeadMansSwitchUrl),
            url => Errors(UrlValidation.DeadMansSwitchError(url, guard)), SettingChanges.CompareSecretUrl,
            store.SetDeadMansSwitch);
    }

    private static ImmutableArray<ProblemError> Errors(string? error) => error is null ? [] : [new("", error)];

    private static MailServerSettings? WithoutDefaults(MailServerSettings? server) => server is null ? null
        : new[] { server with { Port = null, Tls = null }, server with { Port = null }, server with { Tls = null } }
            .FirstOrDefault(shorter => MailServerValidation.WithDefaults(shorter) == server, server);

    // The stored password never goes to another server or user.
    private static MailServerSettings? Complete(MailServerSettings? given, MailServerSettings? stored)
    {
        if (given is null) return null;

        var server = MailServerValidation.WithDefaults(given) with
        {
            User = given.User == SafeValues.Mask ? stored?.User ?? "" : given.User,
        };
        var isSameLogin = (server.Host, server.Port, server.User) == (stored?.Host, stored?.Port, stored?.User);
        return server with
        {
            Password = ApplianceReview.Unmasked(given.Password) ?? (isSameLogin ? stored!.Password : null),
        };
    }

    private static void Put<T>(SettingsPlan plan, string field, string route, (T? Before, T? After) value,
        Func<T, ImmutableArray<ProblemError>> check, Action<AuditNote, T?, T?> compare, Action<T?> set) where T : class
    {
        var (name, (before, after)) = ($"alerts/{field}", value);
        if (Equals(before, after)) return;
        if (after is null ? !plan.Review.Prunes(name) : plan.Review.Reject($"/{name}", check(after))) return;

        var note = new AuditNote { Target = new("setting", route) };
        compare(note, before, after);
        plan.Add(name, before, after, note, () => set(after));
    }
}
