using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests;

public sealed class DurableFileTests : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void FailedWrite_LeavesTheOldFileAndNothingElse()
    {
        var path = folder.File("state");
        File.WriteAllText(path, "old");

        Assert.Throws<IOException>(() => DurableFile.Replace(path, PrivateFile.Mode, static file =>
        {
            file.Write("part"u8);
            throw new IOException("disk full");
        }));

        Assert.Equal([path], Directory.GetFileSystemEntries(folder.Path));
        Assert.Equal("old", File.ReadAllText(path));
    }

    [Fact]
    public void LinksAtThePathAndAtTheTemporaryName_AreNotFollowed()
    {
        var (path, other) = (folder.File("state"), folder.File("other"));
        File.WriteAllText(other, "other");
        File.CreateSymbolicLink(path, other);
        File.CreateSymbolicLink(folder.File(".state.new"), other);

        DurableFile.Replace(path, PrivateFile.Mode, static file => file.Write("new"u8));

        Assert.Equal(("new", "other"), (File.ReadAllText(path), File.ReadAllText(other)));
        Assert.Equal(PrivateFile.Mode, File.GetUnixFileMode(path));
    }
}
