using Ha.Agent.Tests.Hosts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.Agent.Tests;

/// <summary>The repository's script with the real gpg, and with apt and dpkg in a root of their own.</summary>
public sealed class AptRepositoryTests : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public AptRepositoryTests()
    {
        foreach (var path in (string[])["gpg", "root/etc/apt/apt.conf.d", "root/etc/apt/preferences.d",
            "root/var/lib/dpkg", "root/var/cache/apt/archives", "root/var/log/apt", "package/DEBIAN"])
            Directory.CreateDirectory(folder.File(path));
        File.WriteAllText(folder.File("root/var/lib/dpkg/status"), "");
        File.WriteAllText(folder.File("root/etc/apt/sources.list"),
            $"deb [signed-by={Repository}/ha-appliance.asc] copy:{Repository} ./\n");
        File.WriteAllText(folder.File("apt.conf"), $$"""
            Dir "{{folder.File("root")}}";
            Dir::State::status "{{folder.File("root/var/lib/dpkg/status")}}";
            APT::Sandbox::User "root";
            DPkg::Options { "--root={{folder.File("root")}}"; "--log=/dev/null"; };
            """);
    }

    private string Repository => folder.File("repository");

    public void Dispose()
    {
        Run("gpgconf", "--kill", "gpg-agent");
        folder.Dispose();
    }

    [Fact]
    public void Apt_InstallsAndUpgrades_AndRejectsAnAlteredIndex()
    {
        CreateKey("first");
        Succeeds(Publish("1.0", "one"));
        Succeeds(Update());
        Succeeds(Run("apt-get", "install", "--yes", "sample"));
        Assert.Equal("one", File.ReadAllText(folder.File("root/sample")));

        Succeeds(Publish("1.1", "two"));
        Succeeds(Update());
        Succeeds(Run("apt-get", "upgrade", "--yes"));
        Assert.Equal("two", File.ReadAllText(folder.File("root/sample")));

        var index = $"{Repository}/InRelease";
        File.WriteAllText(index, File.ReadAllText(index).Replace("Label: ", "Label: x", StringComparison.Ordinal));
        Assert.Contains("BADSIG", Update().Error, StringComparison.Ordinal);
    }

    [Fact]
    public void MissingOrOtherKey_AndAChangedVersion_PublishNothing()
    {
        Assert.Equal(1, Publish("1.0", "one").ExitCode);
        Assert.False(Directory.Exists(Repository));
        CreateKey("first");
        Succeeds(Publish("1.0", "one"));
        var published = Content();

        Assert.Equal(1, Publish("1.0", "changed").ExitCode);
        CreateKey("second");
        Assert.Equal(1, Publish("1.1", "two").ExitCode);
        Assert.Equal(1, Publish("1.1", "two", key: "second").ExitCode);

        Assert.Equal(published, Content());
        Succeeds(Publish("1.1", "two", key: "first"));

        List<string> Content() => [.. Directory.GetFileSystemEntries(Repository).Order().Select(File.ReadAllText)];
    }

    private static void Succeeds(CommandResult result) => Assert.True(result.ExitCode == 0, $"{result}");

    private CommandResult Update() => Run("apt-get", "update", "--error-on=any");

    private void CreateKey(string name) =>
        Succeeds(Run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", name, "ed25519", "sign", "never"));

    private CommandResult Publish(string version, string content, string key = "")
    {
        File.WriteAllText(folder.File("package/sample"), content);
        File.WriteAllText(folder.File("package/DEBIAN/control"), $"Package: sample\nVersion: {version}\n"
            + "Architecture: all\nMaintainer: Test <test@example.com>\nDescription: a sample\n");
        var package = folder.File($"sample_{version}_all.deb");
        Succeeds(Run("dpkg-deb", "--build", folder.File("package"), package));
        return Run($"REPOSITORY_KEY={key}", $"{Programs.RepositoryRoot}/packaging/repository.sh", Repository, package);
    }

    private CommandResult Run(params string[] words) =>
        Command.Try(["env", $"GNUPGHOME={folder.File("gpg")}", $"APT_CONFIG={folder.File("apt.conf")}", .. words]);
}
