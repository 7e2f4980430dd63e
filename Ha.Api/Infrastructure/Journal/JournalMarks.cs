using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Infrastructure.Journal;

/// <summary>The table in which a sink stores how far it has read the journal. It has at most one row.</summary>
internal static class JournalMarks
{
    public static JournalMark? Read(SqliteConnection database) => database.Rows("SELECT Position, EventId FROM Marks")
        .Select(static row => new JournalMark(row.GetInt64(0), row.GetString(1))).FirstOrDefault();
}
