using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>The text that comparisons of HAProxy's files get.</summary>
public sealed class HaproxyTextTests
{
    [Fact]
    public void FileIsEditedWhileHaproxyServes_BothTextsAreAvailable_UntilTheReload()
    {
        using var bench = new HaproxyBench();
        bench.Run(OperationKind.Start);
        var haproxy = bench.Instances.Find(HaproxyBench.Id)!;
        var (loaded, looks) = (File.ReadAllText(bench.Config), bench.Looks);
        Wait.Until(() => bench.Looks > looks + 2, "the files have been checked");

        File.AppendAllText(bench.Config, "# edited\n");
        Wait.Until(() => bench.Status().Configuration.IsLoaded == false, "the edit is noticed");
        var edited = bench.Host.Run(haproxy.ReadTexts);
        Assert.Null(bench.Reload());

        Assert.Equal(loaded, Assert.Single(edited.Loaded!.Files).Text);
        Assert.Equal(loaded + "# edited\n", Assert.Single(edited.OnDisk.Files).Text);
        Assert.Null(bench.Host.Run(haproxy.ReadTexts).Loaded);
    }

    [Fact]
    public void ConfigNamesAFileAndADirectory_TheParsedFilesAreRead()
    {
        using var folder = new TemporaryFolder();
        var (main, part) = (folder.File("haproxy.cfg"), folder.File("conf.d/app.cfg"));
        Directory.CreateDirectory(folder.File("conf.d"));
        foreach (var path in (string[])[main, part, part + ".orig"]) File.WriteAllText(path, $"# {path}");

        var content = HaproxyFiles.ReadText($"{main} {folder.File("conf.d")}");

        Assert.Equal([new(main, $"# {main}"), new(part, $"# {part}")], content.Files.AsEnumerable());
    }

    [Fact]
    public void FileIsTooLarge_Missing_OrADevice_HasAProblemAndNoText()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder.File("large.cfg"), new byte[2 << 20]);

        Assert.All([folder.File("large.cfg"), folder.File("missing.cfg"), "/dev/zero"],
            static path => Assert.True(HaproxyFiles.ReadText(path) is { Files: [], Problem: not null }));
    }
}
