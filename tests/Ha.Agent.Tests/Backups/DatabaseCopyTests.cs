using Ha.Agent.Administration.Backups;
using Ha.Agent.Tests.Hosts;
using Ha.Lab;

namespace Ha.Agent.Tests.Backups;

/// <summary>Copies of a database that the real SQLite is writing to.</summary>
public sealed class DatabaseCopyTests : IDisposable
{
    // Each line of input is a statement. Every transaction keeps the sum of all rows, which span many pages, at zero.
    private const string Writer = """
        import sqlite3, sys
        db = sqlite3.connect(sys.argv[1], isolation_level=None)
        db.executescript('PRAGMA journal_mode=WAL; PRAGMA synchronous=OFF; CREATE TABLE t(id PRIMARY KEY, n, pad)')
        db.executemany('INSERT INTO t VALUES(?, 0, zeroblob(3000))', [(i,) for i in range(20)])
        for line in sys.stdin:
            db.executescript(line)
            print('done', flush=True)
        """;

    private const string Reader = """
        import sqlite3, sys
        db = sqlite3.connect(sys.argv[1])
        print(*db.execute('PRAGMA integrity_check').fetchone(), *db.execute('SELECT sum(n), max(n) FROM t').fetchone())
        """;

    private const string Transfer = "UPDATE t SET n = n + CASE id WHEN 0 THEN 1 ELSE -1 END WHERE id IN (0, 19);";

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("", "ok 0 1", 1)]
    [InlineData(Transfer + "PRAGMA wal_checkpoint(PASSIVE)", "ok 0 2", 1)]
    [InlineData(Transfer + "PRAGMA wal_checkpoint(RESTART);" + Transfer, "ok 0 3", 2)]
    [InlineData(Transfer + "PRAGMA wal_checkpoint(TRUNCATE)", "ok 0 2", 2)]
    public void WritesInTheMiddleOfACopy_LeaveItConsistent(string statements, string expected, int expectedAttempts)
    {
        var (database, copy, attempts) = (folder.File("live.db"), folder.File("copy.db"), 0);
        using var writer = Command.Start(["python3", "-S", "-c", Writer, database]);
        Execute("PRAGMA wal_checkpoint(TRUNCATE);" + Transfer);

        DatabaseCopy.Run(database, suffix =>
        {
            var content = File.ReadAllBytes(database + suffix);
            if (suffix.Length == 0 && ++attempts == 1)
            {
                Execute(statements);
                var half = content.Length / 2;
                content = [.. content[..half], .. File.ReadAllBytes(database)[half..]];
            }

            File.WriteAllBytes(copy + suffix, content);
        });
        writer.StandardInput.Close();
        writer.WaitForExit();

        Assert.Equal(expected, Command.Run(["python3", "-S", "-c", Reader, copy]).Trim());
        Assert.Equal(expectedAttempts, attempts);

        void Execute(string sql)
        {
            writer.StandardInput.WriteLine(sql);
            writer.StandardInput.Flush();
            Assert.Equal("done", writer.StandardOutput.ReadLine());
        }
    }
}
