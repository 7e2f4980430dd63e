using System.Collections.Concurrent;
using Ha.Agent.Node.State;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;

namespace Ha.Agent.Tests.State;

/// <summary>What a node must remember reaches its disk as soon as that works, and nobody waits for it.</summary>
public sealed class BackgroundFileWriterTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly ConcurrentQueue<StorageReport> reports = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void DirectoryIsMissing_ReportedOnce_AndTheNewestIsThereWhenItCanBeWritten()
    {
        var state = folder.File("state");
        using var files = new BackgroundFileWriter(state, reports.Enqueue, retryPause: TimeSpan.FromMilliseconds(5));

        files.Write("generation", "1"u8.ToArray());
        Wait.Until(() => !reports.IsEmpty, "the failure is reported");
        files.Write("generation", "2"u8.ToArray());
        files.Write("uuid", "x"u8.ToArray());
        Directory.CreateDirectory(state);
        Wait.Until(() => reports.Count == 2, "the recovery is reported");

        Assert.Equal([false, true], reports.Select(one => one.Works));
        Assert.True(reports.First().Message.Is(nameof(StorageMessages.StorageDirectoryUnwritable)));
        Assert.Equal("2", File.ReadAllText(Path.Combine(state, "generation")));
        Wait.Until(() => File.Exists(Path.Combine(state, "uuid")), "all is written");
    }

    [Fact]
    public void EndOfTheAgent_WritesWhatIsLeft()
    {
        using (var files = new BackgroundFileWriter(folder.Path, reports.Enqueue))
            files.Write("generation", "7"u8.ToArray());

        Assert.Equal("7", File.ReadAllText(folder.File("generation")));
        Assert.Empty(reports);
    }
}
