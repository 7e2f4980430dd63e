using Ha.Api.Alerts.Webhooks;
using Ha.Core.Model;

namespace Ha.Api.Alerts.Setup;

/// <summary>Validates the settings that are URLs. Each method returns the error, or null.</summary>
internal static class UrlValidation
{
    private const int MaxDashboardUrl = 256;

    /// <summary>Only browsers open this URL, so it may name any host.</summary>
    public static string? DashboardError(string? url) =>
        Parse(url) is { UserInfo: "", Query: "", Fragment: "", AbsoluteUri.Length: <= MaxDashboardUrl } ? null
        : $"Must be an absolute http or https URL of at most {MaxDashboardUrl} characters, without a user name, a "
            + "query or a fragment.";

    public static string? DeadMansSwitchError(string? url, TargetGuard guard) =>
        url is null || Parse(url) is null ? "Must be an absolute http or https URL."
        : url.Contains(SecretParameters.Hidden, StringComparison.Ordinal)
            ? $"{SecretParameters.Hidden} stands only for the stored URL at the same host. Enter the complete URL."
            : guard.Check(url);

    private static Uri? Parse(string? url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var parsed) && parsed.Scheme is "http" or "https" ? parsed : null;
}
