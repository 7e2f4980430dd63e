using Ha.Api.Alerts.CheckIns;
using Ha.Api.Cluster.Configuration;
using Ha.Api.LoadBalancing.Haproxy;
using Ha.Core.Appliance;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using static Ha.Core.Masking.SafeValues;

namespace Ha.Api.Appliance;

/// <summary>Masks what must not be kept in Git. The result differs from the document only in its strings.</summary>
internal static class ApplianceMasks
{
    /// <summary>The keywords of raw lines that hold no value which a client could send or match.</summary>
    private static readonly string[] Settings =
        ["balance", "fullconn", "hash-type", "http-reuse", "maxconn", "retries", "retry-on", "timeout"];

    public static ApplianceDocument Hide(ApplianceDocument document) => document with
    {
        Configuration = JsonElement.Parse(
            HiddenSecrets.HideAll(Encoding.UTF8.GetBytes(document.Configuration!.Value.GetRawText())).ToJsonString()),
        Services = document.Services?.Select(Hide).ToImmutableArray(),
        AccessLists = document.AccessLists?.Select(static list => list with
        {
            Access = AccessRules.Of(ServiceMasks.Hide(ServiceMasks.AsService(list))),
        }).ToImmutableArray(),
        Certificates = document.Certificates?.Select(static certificate => certificate with
        {
            Pem = Hide(certificate.Pem), Acme = certificate.Acme is { } acme ? ApplianceReview.Masked(acme) : null,
        }).ToImmutableArray(),
        Files = document.Files?.Select(static file => IsPublic(file) ? file
            : file with { Content = Hide(file.Content), Base64 = Hide(file.Base64) }).ToImmutableArray(),
        Users = document.Users?.Select(static user => user with
        {
            PasswordHash = Hide(user.PasswordHash), AuthenticatorKey = Hide(user.AuthenticatorKey),
        }).ToImmutableArray(),
        SignIn = document.SignIn?.SingleSignOn is { } provider
            ? new(provider with { ClientSecret = Hide(provider.ClientSecret) }) : document.SignIn,
        Receivers = document.Receivers?.Select(static receiver => receiver with
        {
            Url = DeclaredReceivers.MaskedUrl(receiver.Format, receiver.Url), Secret = Hide(receiver.Secret),
        }).ToImmutableArray(),
        Alerts = document.Alerts! with
        {
            MailServer = document.Alerts.MailServer is { } server
                ? server with { User = Hide(server.User), Password = Hide(server.Password) } : null,
            DeadMansSwitchUrl = CheckInStatus.Mask(document.Alerts.DeadMansSwitchUrl),
        },
    };

    /// <summary>The output of a dry run ends up in the logs of CI jobs.</summary>
    public static ObjectChange Hide(ObjectChange change) => change.File is not { } file ? change : change with
    {
        File = file with
        {
            Lines = [.. file.Lines.Select(static line => line with { Text = LineRedaction.Hide(line.Text) })],
        },
    };

    private static string? Hide(string? secret) => secret is null ? null : Mask;

    // Every client sees the response headers.
    private static ServiceDefinition Hide(ServiceDefinition service) => ServiceMasks.Hide(service) with
    {
        ResponseHeaders = service.ResponseHeaders,
        FrontendLines = [.. service.FrontendLines.Select(HideRaw)],
        BackendLines = [.. service.BackendLines.Select(HideRaw)],
    };

    private static string HideRaw(string line) =>
        line.Split(' ') is var words && (words is ["option", _] || Settings.Contains(words[0])) ? line : Mask;

    private static bool IsPublic(DeclaredFile file) => file is { Content: { } text, IsSecret: false }
        && file.Mode is null or [.., >= '4'] && text.Split('\n').All(static line => LineRedaction.Hide(line) == line);
}
