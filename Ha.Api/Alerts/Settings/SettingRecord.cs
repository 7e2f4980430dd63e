using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Settings;

/// <summary>One setting as it is stored and replicated. A removed setting stays as a record without a value.</summary>
/// <param name="Id">Names the setting, and so the property that has its value.</param>
/// <param name="ChangedAt">The <see cref="ChangeStamp"/> of the last change.</param>
internal sealed record SettingRecord(string Id, long ChangedAt = 0) : IReplicated
{
    public const string MailServerId = "mail-server";
    public const string MailLoginId = "mail-login";
    public const string DashboardUrlId = "dashboard-url";
    public const string DeadMansSwitchId = "dead-mans-switch";

    /// <summary>The mail server, without user and password.</summary>
    public MailServerSettings? Server { get; init; }

    public MailLogin? Login { get; init; }

    public string? Url { get; init; }
}

/// <summary>
/// A login and the server that it was entered for. It is a setting of its own, so that an edit of the server on one
/// side of a partition cannot restore a password that the other side has removed.
/// </summary>
internal sealed record MailLogin(string Host, int? Port, string User, string Password)
{
    public bool IsFor(MailServerSettings server) => (Host, Port) == (server.Host, server.Port);
}
