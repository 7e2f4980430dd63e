using Ha.Agent.Administration.Backups;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.Documents;

namespace Ha.Agent.Tests.Backups;

/// <summary>The schedule with the real rclone, which copies to a local folder.</summary>
public sealed class BackupCopyTests : TimeProvider, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly List<string?> passphrases = [];
    private DateTimeOffset now = new(2027, 1, 1, 15, 0, 0, TimeSpan.Zero);
    private BackupCopy? settings;
    private BackupSchedule schedule;

    public BackupCopyTests() => schedule = Start();

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    private string Remote => folder.File("remote $HOME;");

    private BackupCopy Rclone =>
        new() { Passphrase = "a long passphrase", Command = $"rclone --retries 1 copy {{file}} '{Remote}'" };

    public override DateTimeOffset GetUtcNow() => now;

    public override long GetTimestamp() => now.Ticks;

    public void Dispose()
    {
        schedule.Dispose();
        folder.Dispose();
    }

    [Fact]
    public void FailedCopy_IsAProblem_AndIsRepeatedAfterARestart_ButOnlyUntilItSucceeds()
    {
        settings = Rclone;
        File.WriteAllText(Remote, "not a directory");
        Pass(minutes: 10);
        Assert.Contains("rclone", Assert.Single(schedule.FindProblems()).Sentence, StringComparison.Ordinal);
        Assert.Null(schedule.Describe().CopiedAt);

        File.Delete(Remote);
        Restart();
        var copy = Assert.Single(Directory.GetFiles(Remote));
        Assert.Equal(("backup-20270101T150000Z-s1.enc", "archive"), (Path.GetFileName(copy), File.ReadAllText(copy)));
        Assert.Empty(schedule.FindProblems());
        Assert.True(schedule.Describe().IsCopyLocal);

        File.Delete(copy);
        Restart();
        Assert.False(schedule.Describe().IsCopyLocal);
        Assert.Empty(Directory.GetFiles(Remote));
        Assert.Equal(schedule.Describe().NewestAt, schedule.Describe().CopiedAt);
        Assert.Equal([Rclone.Passphrase], passphrases);
    }

    [Fact]
    public void NewSettings_AreTriedAtOnce_AndDisplaceNoOlderBackup()
    {
        Pass(minutes: 3 * 24 * 60);
        var older = Directory.GetFiles(folder.File("local")).Order().SkipLast(1).ToList();

        foreach (var program in (string[])["missing-program", "false", "/missing/program"])
        {
            settings = Rclone with { Command = $"{program} {{file}}" };
            Assert.True(schedule.Describe().IsPending);
            Pass(minutes: 1);
            Assert.Contains(program, schedule.Describe().Failure, StringComparison.Ordinal);
        }

        settings = Rclone;
        Pass(minutes: 1);

        Assert.Equal((3, null, false),
            (schedule.Describe().Count, schedule.Describe().Failure, schedule.Describe().IsPending));
        Assert.All(older, static file => Assert.True(File.Exists(file)));
        Assert.EndsWith(".enc", Assert.Single(Directory.GetFiles(Remote)), StringComparison.Ordinal);
    }

    private BackupSchedule Start() => new("s1", folder.File("local"),
        () => new()
        {
            Options = new() { BackupInterval = TimeSpan.FromDays(1), BackupRetention = 3, BackupCopy = settings },
        },
        Write, new CopyCommand(new(null, null), [$"HOME={folder.Path}"]).Run, new(folder.File("record")), this);

    private void Restart()
    {
        schedule.Dispose();
        schedule = Start();
        Pass(minutes: 1);
    }

    private void Write(string path, string? passphrase)
    {
        passphrases.Add(passphrase);
        File.WriteAllText(path, "archive");
    }

    private void Pass(int minutes)
    {
        for (var end = now.AddMinutes(minutes); now < end; now = now.AddMinutes(1)) schedule.RunIfDue();
    }
}
