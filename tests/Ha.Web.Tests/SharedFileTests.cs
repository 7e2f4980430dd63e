using Ha.Hosting;

namespace Ha.Web.Tests;

/// <summary>Dashboards that share their keys also share the file of ended sessions.</summary>
public sealed class SharedFileTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();

    [Fact]
    public void ConcurrentWriters_AllSucceed_AndLeaveOneCompleteFile()
    {
        var path = Path.Combine(folder.FullName, "ended-sessions");

        Parallel.For(0, 40, new ParallelOptions { MaxDegreeOfParallelism = 4 },
            writer => DurableFile.ReplaceShared(path, [.. Enumerable.Repeat((byte)writer, 4096)]));

        Assert.Equal([path], Directory.GetFiles(folder.FullName));
        var content = File.ReadAllBytes(path);
        Assert.Equal(Enumerable.Repeat(content[0], 4096), content);
    }

    public void Dispose() => folder.Delete(recursive: true);
}
