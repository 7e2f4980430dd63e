using Ha.Agent.Administration.Backups;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.State;

public sealed class FileSnapshotTests
{
    [Fact]
    public void Restore_UndoesEveryKindOfChange_AndFollowsNoNewLink()
    {
        using var folder = new TemporaryFolder();
        string At(string name) => folder.File(name);
        foreach (var name in (string[])["kept/changed", "kept/private", "kept/inner/file", "outside/other"])
        {
            Directory.CreateDirectory(Path.GetDirectoryName(At(name))!);
            File.WriteAllText(At(name), name);
        }

        File.CreateSymbolicLink(At("kept/link"), "changed");
        File.CreateSymbolicLink(At("named"), "kept");
        var before = List();
        using var snapshot = new FileSnapshot();
        snapshot.Keep(At("named"), At("new/deep/file"));

        File.AppendAllText(At("kept/changed"), "more");
        File.SetUnixFileMode(At("kept/private"), UnixFileMode.UserRead);
        File.Delete(At("kept/link"));
        File.WriteAllText(At("kept/link"), "a file");
        Directory.Move(At("kept/inner"), At("new"));
        File.CreateSymbolicLink(At("kept/inner"), At("outside"));

        Assert.Empty(snapshot.Restore());
        Assert.Equal(before, List());

        List<string> List() => [.. Directory.GetFileSystemEntries(folder.Path, "*", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).Select(static path => $"{path} {File.GetUnixFileMode(path)} "
                + $"{new FileInfo(path).LinkTarget} {(File.Exists(path) ? File.ReadAllText(path) : "")}")];
    }
}
