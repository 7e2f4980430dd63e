using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Reads the receivers without EF Core, for the work of an idle node.</summary>
internal static class StoredReceivers
{
    private const string Columns =
        """
        Id, Url, Secret, Enabled, DisabledReason, MinimumSeverity, Kinds, CreatedAtMicroseconds, ChangedAtMicroseconds,
        Format, Name, Troubles, ChosenContent, TargetAt, SecretAt, EnabledAt, FilterAt, NameAt, ContentAt, Replaced
        """;

    public static List<WebhookRow> Read(SqliteConnection database) =>
    [
        .. database.Rows($"SELECT {Columns} FROM Webhooks UNION ALL SELECT {Columns} FROM ServiceWebhooks")
            .Select(RowOf),
    ];

    private static WebhookRow RowOf(SqliteDataReader row)
    {
        string? Text(string column) => row[column] as string;
        long Number(string column) => (long)row[column];
        return new()
        {
            Id = Text("Id")!, Url = Text("Url")!, Secret = Text("Secret")!, Enabled = Number("Enabled") != 0,
            DisabledReason = Text("DisabledReason"), MinimumSeverity = (EventSeverity)Number("MinimumSeverity"),
            Kinds = Text("Kinds")!, CreatedAtMicroseconds = Number("CreatedAtMicroseconds"),
            ChangedAtMicroseconds = Number("ChangedAtMicroseconds"), Format = (WebhookFormat)Number("Format"),
            Name = Text("Name"), Troubles = Text("Troubles")!,
            ChosenContent = (WebhookContent?)(row["ChosenContent"] as long?), TargetAt = Number("TargetAt"),
            SecretAt = Number("SecretAt"), EnabledAt = Number("EnabledAt"), FilterAt = Number("FilterAt"),
            NameAt = Number("NameAt"), ContentAt = Number("ContentAt"), Replaced = Text("Replaced")!,
        };
    }
}
