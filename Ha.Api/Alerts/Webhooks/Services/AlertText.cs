using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks.Services;

/// <summary>A human-readable message. Each format escapes it in its own way.</summary>
/// <param name="Headline">The first line, and the subject of a mail.</param>
/// <param name="Severity">Decides the priority of a push notification.</param>
internal sealed record AlertText(string Headline, EventSeverity Severity)
{
    /// <summary>Further lines. Each starts with a fixed label, never with a user's text.</summary>
    public ImmutableArray<string> Details { get; init; } = [];

    /// <summary>The only URL that is made clickable; null if there is none.</summary>
    public string? Link { get; init; }

    public ImmutableArray<string> Lines => [Headline, .. Details];

    /// <summary>The link as a last line; empty without a link.</summary>
    public string LinkLine => Link is null ? "" : $"\n{Link}";

    public static string SignOf(EventSeverity severity, bool isRecovery) => severity switch
    {
        EventSeverity.Error or EventSeverity.Critical => "❌",
        EventSeverity.Warning => "⚠️",
        _ => isRecovery ? "✅" : "ℹ️",
    };
}
