using Ha.Api.Alerts.CheckIns;
using Ha.Core.Appliance;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using static Ha.Core.Masking.SafeValues;

namespace Ha.Api.Appliance;

/// <summary>Masks what must not be kept in Git. The result differs from the document only in its strings.</summary>
internal static class ApplianceMasks
{
    public static ApplianceDocument Hide(ApplianceDocument document) => document with
    {
        Configuration = JsonElement.Parse(
            HiddenSecrets.HideAll(Encoding.UTF8.GetBytes(document.Configuration!.Value.GetRawText())).ToJsonString()),
        Services = document.Services?.Select(static service =>
            HiddenSecrets.HideAll(service, HaJson.Default.ServiceDefinition)).ToImmutableArray(),
        AccessLists = document.AccessLists?.Select(static list =>
            HiddenSecrets.HideAll(list, HaJson.Default.AccessList)).ToImmutableArray(),
        FileSets = document.FileSets?.Select(static set => set with
        {
            Validate = Command(set.Validate), Reload = Command(set.Reload),
        }).ToImmutableArray(),
        Certificates = document.Certificates?.Select(static certificate => certificate with
        {
            Pem = Hide(certificate.Pem), Key = Hide(certificate.Key), Password = Hide(certificate.Password),
            Acme = certificate.Acme is { } acme ? ApplianceReview.Masked(acme) : null,
        }).ToImmutableArray(),
        Files = document.Files?.Select(static file => IsPublic(file) ? file
            : file with { Content = Hide(file.Content), Base64 = Hide(file.Base64) }).ToImmutableArray(),
        Users = document.Users?.Select(static user => user with
        {
            Password = Hide(user.Password), PasswordHash = Hide(user.PasswordHash),
            AuthenticatorKey = Hide(user.AuthenticatorKey),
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
    public static ObjectChange Hide(ObjectChange change) =>
        change.File is { } file ? change with { File = HaproxyLines.Mask(file) } : change;

    private static string? Hide(string? secret) => secret is null ? null : Mask;

    // A file is masked whole, because an edit would leave the masks of single lines without their place.
    private static bool IsPublic(DeclaredFile file) => file is { Content: { } text, IsSecret: false }
        && file.Mode is null or [.., >= '4'] && text.Split('\n').All(HaproxyLines.IsSafe);
}
