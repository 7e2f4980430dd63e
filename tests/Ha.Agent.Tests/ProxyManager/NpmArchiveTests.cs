using System.Formats.Tar;
using System.IO.Compression;
using Ha.Agent.Commands;

namespace Ha.Agent.Tests.ProxyManager;

public sealed class NpmArchiveTests : IDisposable
{
    private readonly NpmCopy npm = new();

    public void Dispose() => npm.Dispose();

    [Fact]
    public void Archive_GivesTheSameAsItsFolders()
    {
        npm.Add("proxy_host", new { domain_names = (string[])["shop.test"] });
        npm.Issue(id: 1, renewal: 1, "shop.test");

        var (unpacked, original) = (NpmArchive.Read(Pack(null)), NpmFolder.Read(npm.Root));

        Assert.Equal(Assert.Single(original.Files), Assert.Single(unpacked.Files));
        Assert.Equal(original.Tables["proxy_host"].Single(), unpacked.Tables["proxy_host"].Single());
    }

    [Fact]
    public void LinkOrPathOutside_OrAnotherFormat_IsRejected()
    {
        PaxTarEntry link = new(TarEntryType.SymbolicLink, "data/nginx/custom/http.conf") { LinkName = npm.Root };
        PaxTarEntry outside = new(TarEntryType.RegularFile, "../outside");
        PaxTarEntry large = new(TarEntryType.RegularFile, "log") { DataStream = new MemoryStream(new byte[64 << 20]) };
        byte[] zip = [.. "PK"u8, .. Enumerable.Repeat((byte)'x', 2000)];

        Assert.All([Pack(link), Pack(outside), Pack(large), Pack(null)[..100], zip, []],
            static archive => Assert.Throws<CommandException>(() => NpmArchive.Read(archive)));
    }

    private byte[] Pack(TarEntry? further)
    {
        using var archive = new MemoryStream();
        using (var writer = new TarWriter(new GZipStream(archive, CompressionLevel.Fastest)))
        {
            foreach (var file in Directory.GetFiles(npm.Root, "*", SearchOption.AllDirectories))
                writer.WriteEntry(file, Path.GetRelativePath(npm.Root, file));
            if (further is not null) writer.WriteEntry(further);
        }

        return archive.ToArray();
    }
}
