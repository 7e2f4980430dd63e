using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Setup;

/// <summary>How HAProxy's files are read on the inviting node and written on the joining one.</summary>
public sealed class ServiceFileCopyTests : IDisposable
{
    private const int GroupReadable = 0b110_100_000;
    private const int OwnerOnly = 0b111_000_000;
    private const int SetUserId = 0b100_000_000_000;

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void ContentThatWasNotSent_DoesNotArriveAsAnEmptyFile()
    {
        var sent = new ServiceFile("/etc/haproxy/large.map", 0, "root", "root");

        var received = JsonSerializer.Deserialize(
            JsonSerializer.Serialize(sent, JoinMessages.Default.ServiceFile), JoinMessages.Default.ServiceFile);

        Assert.Equal(sent, received);
    }

    [Fact]
    public void Survey_SendsNoContent_AndFindsChangedMissingAndAdditionalFiles()
    {
        Put("/nginx/same", "same");
        var (changed, missing) = (Put("/nginx/sites/changed", "old"), Put("/nginx/missing", ""));
        var survey = ServiceFile.Survey(Local("/nginx")).ToList();
        Put("/nginx/sites/changed", "new");
        File.Delete(missing);
        var additional = Put("/nginx/additional", "");

        var comparison = new ServiceFileCopy(Local("/backup"), keepFiles: true);
        comparison.Apply(survey);

        Assert.All(survey, static file => Assert.Null(file.Content));
        Assert.Equal([additional, missing, changed], comparison.Differing.Select(static file => file.Path));
    }

    [Fact]
    public void Collect_HasAllLoadedFilesAfterTheirDirectories_AndContentsUpToTheLimit()
    {
        var certificate = Put("/certs/site.pem", "certificate");
        var key = Put("/certs/site.pem.key", "key");
        var map = Put("/large.map", new string('x', 2000));
        Put("/unrelated", "");
        var config = Put("/haproxy.cfg",
            $"frontend www\n bind :443 ssl crt {folder.Path}/certs/\n use_backend %[path,map({map})]\n");

        var all = ServiceFile.Collect([new HaproxySetup(config, [])], limit: 1000);

        var files = all.SkipWhile(file => file.Path != folder.Path).Skip(1).ToList();
        Assert.Equal(
            [($"{folder.Path}/certs", false, false), (certificate, true, true), (key, true, true), (config, true, true),
                (map, false, false)],
            files.Select(static file => (file.Path, file.BelongsToService, file.Content is not null)));
        Assert.Equal(["site.pem", "site.pem.key"], files[0].Entries!.Value.ToArray());
        Assert.Equal(SHA256.HashData(File.ReadAllBytes(map)), files[^1].Hash);
    }

    [Fact]
    public void Files_GetContentModeAndOwner_AndReplacedOnesAreKept()
    {
        Put("/etc/haproxy/haproxy.cfg", "stock");
        Put("/etc/haproxy/same.map", "same");

        var copy = Apply(keepFiles: false, Received("/etc/haproxy/haproxy.cfg", "new"),
            Received("/etc/haproxy/same.map", "same"),
            new ServiceFile("/etc/keys", OwnerOnly, "root", "root") { IsDirectory = true },
            Received("/etc/keys/site.pem", "key") with { Mode = SetUserId | GroupReadable, Group = "daemon" });

        Assert.Empty(copy.Differing);
        Assert.Equal(["/etc/haproxy/haproxy.cfg", "/etc/keys/site.pem"], copy.Copied);
        Assert.Equal("new", File.ReadAllText(Local("/etc/haproxy/haproxy.cfg")));
        Assert.Equal("stock", File.ReadAllText(Local("/backup/etc/haproxy/haproxy.cfg")));
        Assert.Equal([OwnerOnly, OwnerOnly, GroupReadable], ((string[])["/backup", "/etc/keys", "/etc/keys/site.pem"])
            .Select(path => (int)File.GetUnixFileMode(Local(path))));
        Assert.Equal("daemon", Accounts.GroupName(FileStatus.Of(Local("/etc/keys/site.pem"))!.Value.Group));
    }

    [Theory]
    [InlineData("etc/haproxy/relative")]
    [InlineData("/etc/haproxy/../../bin/program")]
    [InlineData("/etc/haproxy/line\nbreak")]
    [InlineData("/bin/program")]
    [InlineData("/etc/ha.d/authkeys")]
    [InlineData("/etc/hosts")]
    public void FileOutsideTheService_IsListedAndNotWritten(string path)
    {
        string[] present = [Put("/bin/other", ""), Put("/etc/ha.d/ha.cf", ""), Put("/etc/haproxy/haproxy.cfg", ""),
            Put("/etc/hosts", "own")];

        var copy = Apply(keepFiles: false, Received(path, "new"));

        Assert.Equal(path, Assert.Single(copy.Differing).Path);
        Assert.Equal(present, AllFiles());
        Assert.Equal("own", File.ReadAllText(Local("/etc/hosts")));
    }

    [Fact]
    public void OversizedUnownedAndSurplusFiles_AreListed_AndTheRestIsCopied()
    {
        var surplus = Put("/etc/haproxy/old.cfg", "");

        var copy = Apply(keepFiles: false,
            new ServiceFile("/etc/haproxy", OwnerOnly, "root", "root") { IsDirectory = true, Entries = ["c"] },
            Received("/etc/haproxy/a", "large") with { Content = null },
            Received("/etc/haproxy/b", "key") with { Owner = "no-such-user" }, Received("/etc/haproxy/c", "fine"));

        Assert.Equal(["/etc/haproxy/old.cfg", "/etc/haproxy/a", "/etc/haproxy/b"],
            copy.Differing.Select(static file => file.Path));
        Assert.Equal([Local("/etc/haproxy/c"), surplus], AllFiles());
    }

    [Fact]
    public void KeepFiles_OnlyListsTheDifferences()
    {
        var own = Put("/etc/haproxy/haproxy.cfg", "own");

        var copy = Apply(keepFiles: true, Received("/etc/haproxy/haproxy.cfg", "new"), Received("/etc/haproxy/a", ""));

        Assert.Equal(["/etc/haproxy/haproxy.cfg", "/etc/haproxy/a"], copy.Differing.Select(static file => file.Path));
        Assert.Equal("own", File.ReadAllText(own));
        Assert.Equal([own], AllFiles());
    }

    private static ServiceFile Received(string path, string text) => new(path, GroupReadable, "root", "root")
    {
        Content = Encoding.UTF8.GetBytes(text), Hash = SHA256.HashData(Encoding.UTF8.GetBytes(text)),
    };

    private ServiceFileCopy Apply(bool keepFiles, params ServiceFile[] files)
    {
        var copy = new ServiceFileCopy(Local("/backup"), keepFiles, folder.Path);
        copy.Apply(files);
        return copy;
    }

    private string[] AllFiles() =>
        [.. Directory.GetFiles(folder.Path, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)];

    private string Local(string path) => folder.Path + path;

    private string Put(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Local(path))!);
        File.WriteAllText(Local(path), text);
        return Local(path);
    }
}
