using Ha.Agent.Administration.Backups;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Backups;

public sealed class BackupScheduleTests : TimeProvider, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly BackupSchedule schedule;
    private readonly List<DateTimeOffset> attempts = [];
    private DateTimeOffset now = new(2027, 1, 1, 15, 0, 0, TimeSpan.Zero);
    private TimeSpan? interval = TimeSpan.FromDays(1);
    private bool fails;

    public BackupScheduleTests() => schedule = new("s1", folder.Path,
        () => new() { Options = new() { BackupInterval = interval, BackupRetention = 3 } }, Write,
        static (_, _) => Assert.Fail("no copy is configured"), new(folder.File("record")), this);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => now;

    public override long GetTimestamp() => now.Ticks;

    public void Dispose()
    {
        schedule.Dispose();
        folder.Dispose();
    }

    [Fact]
    public void EachDay_GetsOneBackup_AndOnlyOldBackupsAreDeleted()
    {
        File.WriteAllText(folder.File("backup-before-upgrade.tar.gz"), "");

        Pass(hours: 5 * 24);

        Assert.Equal([15, 0, 0, 0, 0, 0], attempts.Select(static at => at.Hour));
        Assert.Equal((3, attempts[^1]), (schedule.Describe().Count, schedule.Describe().NewestAt));
        Assert.Equal(4, Directory.GetFiles(folder.Path).Length);
    }

    [Fact]
    public void ExistingDirectory_BecomesPrivate()
    {
        File.SetUnixFileMode(folder.Path, (UnixFileMode)Convert.ToInt32("755", 8));

        Pass(hours: 1);

        Assert.Equal("700", Convert.ToString((int)File.GetUnixFileMode(folder.Path), 8));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Failure_DeletesNothing_AndIsOneProblemUntilItEnds(bool isSwitchedOff)
    {
        Pass(hours: 3 * 24);
        fails = true;
        Pass(hours: 24);
        var problem = Assert.Single(schedule.FindProblems());
        Pass(hours: 5 * 24);
        Assert.Equal((problem, 3), (Assert.Single(schedule.FindProblems()), schedule.Describe().Count));

        (fails, interval) = isSwitchedOff ? (true, null) : (false, interval);
        Pass(hours: 1);

        Assert.Empty(schedule.FindProblems());
    }

    [Fact]
    public void ClockThatWasAhead_DoesNotStopTheBackups()
    {
        Pass(hours: 3 * 24);
        now = now.AddYears(-1);
        attempts.Clear();

        Pass(hours: 3 * 24);

        Assert.Equal(4, attempts.Count);
        Assert.Equal((3, attempts[^1]), (schedule.Describe().Count, schedule.Describe().NewestAt));
    }

    private void Write(string path, string? passphrase)
    {
        attempts.Add(now);
        File.WriteAllText(path, fails ? throw new BackupException($"{path} cannot be written") : "archive");
    }

    private void Pass(int hours)
    {
        for (var end = now.AddHours(hours); now < end; now = now.AddMinutes(30)) schedule.RunIfDue();
    }
}
