using Ha.Api.Access.Audit;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Tests;

/// <summary>Audit logs on real SQLite files that exchange their messages in virtual time.</summary>
internal sealed class AuditCluster : TimeProvider, IDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(50);

    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("ha-api-");
    private readonly List<Node> nodes = [];
    private TimeSpan now;
    private int view;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public List<(string From, TimeSpan At, PeerMessage Message)> Sent { get; } = [];

    /// <summary>Decides from the sender and the receiver whether a message arrives.</summary>
    public Func<string, string, bool> Delivers { get; set; } = static (_, _) => true;

    public TimeSpan ClockError { get; set; }

    public override long GetTimestamp() => now.Ticks;

    public override DateTimeOffset GetUtcNow() => Sample.Noon + now + ClockError;

    public Node Add(string name, int maxEntries = 100_000, int days = 400)
    {
        nodes.Add(new(this, name, Path.Combine(directory.FullName, $"{name}.db"), maxEntries, days));
        return nodes[^1];
    }

    public void Partition() => (Delivers, view) = (static (_, _) => false, view + 1);

    public void Heal() => (Delivers, view) = (static (_, _) => true, view + 1);

    public void Run(int seconds)
    {
        for (var end = now + TimeSpan.FromSeconds(seconds); now < end; now += Step)
        {
            foreach (var sender in nodes)
            {
                if (sender.Exchange.Next(sender.Name, $"{view}") is not { } message) continue;
                Sent.Add((sender.Name, now, message));
                foreach (var receiver in nodes.Where(node => node != sender && (message.Node ?? node.Name) == node.Name
                    && Delivers(sender.Name, node.Name)))
                {
                    receiver.Exchange.Receive(message with { Node = sender.Name });
                }
            }
        }
    }

    /// <summary>The number of entries that are sent during the next seconds.</summary>
    public int EntriesSentIn(int seconds)
    {
        Sent.Clear();
        Run(seconds);
        return Sent.Sum(static sent => AuditMessage.Read(sent.Message)!.Entries?.Length ?? 0);
    }

    public void Dispose()
    {
        foreach (var node in nodes) node.Dispose();
        directory.Delete(recursive: true);
    }

    internal sealed class Node : IDisposable
    {
        private readonly AuditCluster cluster;
        private readonly string path;
        private readonly (int MaxEntries, int Days) retention;
        private SqliteFile<AuditContext> file = null!;

        public Node(AuditCluster cluster, string name, string path, int maxEntries, int days)
        {
            (this.cluster, Name, this.path, retention) = (cluster, name, path, (maxEntries, days));
            Start();
        }

        public string Name { get; }

        public AuditStore Store { get; private set; } = null!;

        public AuditExchange Exchange { get; private set; } = null!;

        /// <summary>The entries, newest first, without the local sequence numbers.</summary>
        public List<AuditEntry> Entries => [.. Store.PageByTime(AuditKey.End, int.MaxValue, new(Name))
            .Select(row => row.ToEntry(Name) with { Id = 0 })];

        /// <summary>Logs requests one millisecond apart, the last of them <paramref name="age"/> ago.</summary>
        public void Log(int count, TimeSpan age = default, bool isMinor = false)
        {
            var last = (cluster.GetUtcNow() - age).ToMicroseconds();
            List<AuditRow> rows = [.. Enumerable.Range(1, count).Select(number => new AuditRow
            {
                AtMicroseconds = last - (1000L * (count - number)), Tag = AuditKey.NewTag(isMinor), Node = Name,
                Actor = "anna", From = "10.0.0.9", What = $"request {number}", Request = "POST /api/v1/users",
                Status = isMinor ? 403 : 201, TargetKind = "user", TargetName = "bert",
            })];
            Store.Merge(rows);
            rows.ForEach(Exchange.Publish);
        }

        public byte[] BackUp()
        {
            file.Dispose();
            return File.ReadAllBytes(path);
        }

        /// <summary>Replaces the database, or deletes it, and restarts.</summary>
        public void Restore(byte[]? backup)
        {
            file.Dispose();
            File.Delete(path);
            if (backup is not null) File.WriteAllBytes(path, backup);
            Start();
        }

        public void Dispose() => file.Dispose();

        private void Start()
        {
            file = DatabaseFiles.At<AuditContext>(path, AuditMigrations.All, cluster);
            Store = new(file, new() { HistoryDays = retention.Days }, cluster)
            {
                MaxEntries = retention.MaxEntries, MaxMinorEntries = retention.MaxEntries,
            };
            Exchange = new(Store, cluster);
        }
    }
}
