using System.Collections.Concurrent;
using Ha.Agent.Node.Journal;
using Ha.Agent.Node.State;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.State;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Journal;

public sealed class EventJournalTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly ConcurrentQueue<StorageReport> reports = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void Entries_AreOnDiskAsOneJsonLineEach_AndReadBackAfterARestart()
    {
        using (var journal = Open())
        {
            journal.Append(Events.Of(1));
            journal.Append(Events.Of(2, EventSeverity.Critical, data: ("why", "test")));
        }

        Assert.Equal(2, Lines().Length);
        using var reopened = Open();
        var entries = reopened.Read(0, 500);
        Assert.Equal([1, 2], entries.Select(entry => entry.Position));
        Assert.Equal("test", entries[1].Event.Data["why"]);
        Assert.Equal(Events.Of(1).At, entries[0].Event.At);
    }

    [Fact]
    public void Positions_GoOnAfterARestart_AndReadingCrossesFromDiskToMemory()
    {
        using (var journal = Open()) AppendMany(journal, 1, 5);
        using var reopened = Open();
        AppendMany(reopened, 6, 10);

        Assert.Equal(10, reopened.LastPosition);
        Assert.Equal(Range(1, 10), ReadAll(reopened, pageSize: 3));
        Assert.Equal([4, 5], reopened.Read(3, 2).Select(entry => entry.Position));
        Assert.Empty(reopened.Read(10, 500));
    }

    [Theory]
    [InlineData("{\"position\":3,\"event\":{\"id\":\"s1/7/3\",\"no")]
    [InlineData("\0\0\0\0\0\0")]
    [InlineData("{")]
    public void LineThatACrashLeftUnfinished_IsDropped_AndTheJournalGoesOn(string torn)
    {
        using (var journal = Open()) AppendMany(journal, 1, 2);
        File.AppendAllText(Files()[^1], torn);

        using (var reopened = Open()) AppendMany(reopened, 3, 4);

        using var again = Open();
        Assert.Equal(Range(1, 4), ReadAll(again));
        Assert.Equal(4, Lines().Length);
        Assert.All(Lines(), line => Assert.EndsWith("}}", line, StringComparison.Ordinal));
    }

    [Fact]
    public void LineDamagedOnDisk_IsLeftOut_AndTheOthersAreRead()
    {
        using (var journal = Open()) AppendMany(journal, 1, 3);
        var lines = Lines();
        lines[1] = lines[1][..40] + "#damaged";
        File.WriteAllLines(Files()[0], lines);

        using var reopened = Open();
        Assert.Equal([1, 3], ReadAll(reopened));
        Assert.Equal(3, reopened.LastPosition);
    }

    [Fact]
    public void Files_AreRotatedBySize_AndTheOldestGoes()
    {
        var options = Options() with { MaxFileBytes = 4096, MaxFiles = 3, MemoryEntries = 20 };
        using (var journal = Open(options))
        {
            for (var i = 1; i <= 200; i++)
            {
                journal.Append(Events.Of(i));
                if (i % 10 == 0) AwaitOnDisk(i);
            }
        }

        Assert.Equal(3, Files().Length);
        Assert.All(Files(), file => Assert.True(new FileInfo(file).Length <= 4096));
        using var reopened = Open(options);
        var kept = ReadAll(reopened);
        Assert.Equal(200, kept[^1]);
        Assert.True(kept[0] > 1);
        Assert.Equal(Range(kept[0], 200), kept);
    }

    [Fact]
    public void EmptyNewestFile_DoesNotSetPositionsBack()
    {
        using (var journal = Open()) AppendMany(journal, 1, 2);
        File.WriteAllText(folder.File("events-0000000000000000003.jsonl"), "");

        using var reopened = Open();
        reopened.Append(Events.Of(3));

        Assert.Equal(3, reopened.LastPosition);
    }

    [Fact]
    public void Reader_DuringAppends_MissesNothing()
    {
        using var journal = Open(Options() with { MemoryEntries = 5000 });
        var producer = new Thread(() => AppendMany(journal, 1, 5000));
        producer.Start();
        long position = 0;

        while (position < 5000)
        {
            Assert.True(SpinWait.SpinUntil(() => journal.LastPosition > position, TimeSpan.FromMinutes(1)));
            while (journal.Read(position, 100) is { Length: > 0 } page)
            {
                Assert.Equal(position + 1, page[0].Position);
                position = page[^1].Position;
            }
        }

        producer.Join();
    }

    [Fact]
    public void Appending_DoesNotWaitForADiskThatHangs()
    {
        var slow = new TaskCompletionSource();
        var gaveUp = false;
        using var host = new TestHost();
        host.MountTinyDisk(folder.Path, 64 * 1024);
        using var journal = host.Run(
            () => new EventJournal(Options(), _ => gaveUp |= !slow.Task.Wait(TimeSpan.FromMinutes(5))));
        host.Run(() => GenerationFileTests.Fill(folder.File("ballast")));
        AppendMany(journal, 1, 100);

        AppendMany(journal, 101, 10_000);

        Assert.False(gaveUp, "appending waited until the disk was given up");
        Assert.Equal(10_000, journal.LastPosition);
        slow.SetResult();
    }

    [Fact]
    public void FullDisk_IsReportedOnce_MemoryGoesOn_AndAfterwardsNothingIsLost()
    {
        using var host = new TestHost();
        host.MountTinyDisk(folder.Path, 32 * 1024);
        var options = Options() with { MemoryEntries = 2000, RetryInterval = TimeSpan.FromMilliseconds(50) };
        using (var journal = host.Run(() => new EventJournal(options, reports.Enqueue)))
        {
            AppendMany(journal, 1, 10);
            Wait.Until(() => host.Run(() => Lines().Length) == 10, "the first entries are on disk");
            host.Run(() => GenerationFileTests.Fill(folder.File("ballast")));

            AppendMany(journal, 11, 100);
            Wait.Until(() => !reports.IsEmpty, "the report");
            AppendMany(journal, 101, 110);

            Assert.Equal(Range(11, 110), journal.Read(10, 500).Select(entry => entry.Position));
            var report = Assert.Single(reports);
            Assert.False(report.Works);
            Assert.Contains("No space left on device", report.Message.Text, StringComparison.Ordinal);

            host.Run(() => File.Delete(folder.File("ballast")));
            Wait.Until(() => reports.Count == 2, "the recovery");
            Assert.True(reports.Last().Works);
            Assert.True(reports.Last().Message.Is(nameof(StorageMessages.StorageJournalRecovered)));
        }

        host.Run(() =>
        {
            using var reopened = new EventJournal(options, reports.Enqueue);
            Assert.Equal(Range(1, 110), ReadAll(reopened));
        });
    }

    [Fact]
    public void WhatFallsOutOfMemoryUnwritten_IsCounted()
    {
        using var host = new TestHost();
        host.MountTinyDisk(folder.Path, 32 * 1024);
        var options = Options() with { MemoryEntries = 50, RetryInterval = TimeSpan.FromMilliseconds(50) };
        using var journal = host.Run(() =>
        {
            GenerationFileTests.Fill(folder.File("ballast"));
            return new EventJournal(options, reports.Enqueue);
        });
        AppendMany(journal, 1, 60);
        Wait.Until(() => !reports.IsEmpty, "the report");
        AppendMany(journal, 61, 150);

        host.Run(() => File.Delete(folder.File("ballast")));

        Wait.Until(() => reports.Count == 2, "the recovery");
        // What the writer had in its hands when the disk came back is saved, too.
        var lost = 150 - host.Run(() => Lines().Length);
        Assert.InRange(lost, 50, 100);
        Assert.Equal($"{lost}", reports.Last().Message.Fact("lost"));
        Assert.Equal(Range(101, 150), journal.Read(100, 500).Select(entry => entry.Position));
    }

    [Fact]
    public void MoreIsLostWhileTheWriterCatchesUp_ItIsOneTroubleWithOneCount()
    {
        var path = folder.File("taken");
        File.WriteAllText(path, "");
        EventJournal? journal = null;
        void Report(StorageReport report)
        {
            // On the writer's thread: it falls behind when the directory works, and again when it tells of that.
            if (reports.Count is 1 or 2) AppendMany(journal!, 1, 100);
            reports.Enqueue(report);
        }

        using (journal = new EventJournal(new JournalOptions(path) { MemoryEntries = 5 }, Report))
        {
            File.Delete(path);
            journal.Append(Events.Of(1));
            Wait.Until(() => reports.Count >= 4, "it has caught up");
        }

        Assert.Equal([false, true, false, true], reports.Select(report => report.Works));
        Assert.Equal("190", reports.Last().Message.Fact("lost"));
    }

    [Fact]
    public void DirectoryCannotBeUsed_IsReported_MemoryGoesOn_AndTheEventsAreWrittenWhenItCan()
    {
        var path = folder.File("taken");
        File.WriteAllText(path, "");
        using var journal = new EventJournal(
            new JournalOptions(path) { RetryInterval = TimeSpan.FromMilliseconds(5) }, reports.Enqueue);
        var before = journal.LastPosition;

        journal.Append(Events.Of(1));
        Wait.Until(() => !reports.IsEmpty, "the failure is reported");
        Assert.Contains(path, reports.First().Message.Text, StringComparison.Ordinal);
        Assert.Single(journal.Read(before, 500));
        File.Delete(path);
        Wait.Until(() => reports.Count == 2, "the recovery is reported");

        Assert.Single(Directory.GetFiles(path));
    }

    private static void AppendMany(EventJournal journal, long first, long last)
    {
        for (var i = first; i <= last; i++) journal.Append(Events.Of(i));
    }

    private static List<long> Range(long first, long last)
    {
        var range = new List<long>();
        for (var i = first; i <= last; i++) range.Add(i);
        return range;
    }

    private static List<long> ReadAll(EventJournal journal, int pageSize = 500)
    {
        var positions = new List<long>();
        while (journal.Read(positions.LastOrDefault(), pageSize) is { Length: > 0 } page)
            positions.AddRange(page.Select(entry => entry.Position));
        return positions;
    }

    // The tests read what is on disk at the end, however busy the disk is.
    private JournalOptions Options() => new(folder.Path) { FlushAtEnd = TimeSpan.FromMinutes(1) };

    private EventJournal Open(JournalOptions? options = null) => new(options ?? Options(), reports.Enqueue);

    private string[] Files() => [.. Directory.GetFiles(folder.Path, "events-*").Order(StringComparer.Ordinal)];

    private string[] Lines() => [.. Files().SelectMany(File.ReadAllLines)];

    private void AwaitOnDisk(int number) => Wait.Until(
        () => Files().LastOrDefault() is { } file
            && File.ReadAllText(file).Contains($"\"s1/7/{number}\"", StringComparison.Ordinal),
        $"entry {number} on disk");
}
