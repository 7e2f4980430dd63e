using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Backups;

/// <summary>The archive format and its encryption.</summary>
public sealed class ArchiveTests : IDisposable
{
    private const string Passphrase = "correct horse battery";
    private const string Key = "files/etc/ha.d/authkeys";

    private readonly TemporaryFolder folder = new();

    private string Saved => folder.File("backup");

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData(null)]
    [InlineData(Passphrase)]
    public void SavedArchive_IsPrivate_AndHasContentModesAndOwners(string? passphrase)
    {
        File.WriteAllText(Saved, "an older, readable backup");
        Save(passphrase);

        using var loaded = new Staging();
        var manifest = Archive.Load(Saved, loaded, () => passphrase!);

        Assert.Equal(Staging.OwnerOnly, File.GetUnixFileMode(Saved));
        Assert.Equal([Saved], Directory.GetFiles(folder.Path));
        Assert.Equal(("s1", Manifest.CurrentFormat), (manifest.Node, manifest.Format));
        Assert.Equal("the key", File.ReadAllText(loaded.PathOf(Key)));
        Assert.Equal(new StagedEntry(true, (UnixFileMode)0x1E8, "ha-api", "ha"), loaded.Entries["files/etc"]);
        Assert.Equal("", File.ReadAllText(loaded.PathOf("files/etc/empty")));
    }

    [Fact]
    public void ArchiveThatIsCutOffAnywhere_IsRejected()
    {
        Save(null);
        var whole = File.ReadAllBytes(Saved);

        Assert.All(Enumerable.Range(0, whole.Length).Where(length => length % 23 == 0 || length > whole.Length - 12),
            length => Assert.Throws<BackupException>(() => Read(whole[..length])));
    }

    [Fact]
    public void ArchiveWithAChangedByte_IsRejectedBeforeAnythingIsUnpacked()
    {
        Save(null);
        var whole = File.ReadAllBytes(Saved);

        // The first ten bytes are gzip's header, with fields that nothing uses.
        Assert.All(Enumerable.Range(10, whole.Length - 20).Where(static at => at % 17 == 0), at =>
        {
            byte[] changed = [.. whole];
            changed[at] ^= 0x55;
            // A changed reference into a run of zeros can leave the content as it is.
            if (Decompress(changed).SequenceEqual(Decompress(whole))) return;
            using var unpacked = new Staging();
            Assert.Throws<BackupException>(() => Archive.Read(new MemoryStream(changed), unpacked));
            Assert.Empty(unpacked.Entries);
        });

        static byte[] Decompress(byte[] packed)
        {
            using var content = new MemoryStream();
            using var gzip = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress);
            return Record.Exception(() => gzip.CopyTo(content)) is null ? content.ToArray() : [];
        }
    }

    [Fact]
    public void NewerFormat_IsRejectedWithItsNumber_BeforeAnythingIsUnpacked()
    {
        using var staging = new Staging();
        var archive = Pack("""{"format":27,"fields":"unknown"}""", new PaxTarEntry(TarEntryType.RegularFile, Key));

        var error = Assert.Throws<BackupException>(() => Archive.Read(new MemoryStream(archive), staging));

        Assert.Equal(Archive.Newer(27, Manifest.CurrentFormat).Message, error.Message);
        Assert.Empty(staging.Entries);
    }

    [Theory]
    [InlineData("../outside", TarEntryType.RegularFile)]
    [InlineData("files/../../outside", TarEntryType.RegularFile)]
    [InlineData("/outside", TarEntryType.RegularFile)]
    [InlineData("files/./outside", TarEntryType.Directory)]
    [InlineData("files/outside", TarEntryType.SymbolicLink)]
    [InlineData("files/outside", TarEntryType.HardLink)]
    [InlineData("files/outside", TarEntryType.Fifo)]
    public void UnsafeEntry_IsRejectedByName(string name, TarEntryType type)
    {
        using var staging = new Staging();
        var entry = new PaxTarEntry(type, name);
        if (type is TarEntryType.SymbolicLink or TarEntryType.HardLink) entry.LinkName = folder.Path;
        var manifest = System.Text.Json.JsonSerializer.Serialize(
            Manifest.Create(Manifest.Backup, "s1"), BackupJson.Default.Manifest);

        var error = Assert.Throws<BackupException>(
            () => Archive.Read(new MemoryStream(Pack(manifest, entry)), staging));

        Assert.Contains(name, error.Message, StringComparison.Ordinal);
        Assert.Empty(staging.Entries);
    }

    [Fact]
    public void TargetThatIsNoRegularFile_IsLeftAlone()
    {
        File.CreateSymbolicLink(Saved, folder.File("elsewhere"));

        Assert.Throws<BackupException>(() => Save(null));

        Assert.NotNull(new FileInfo(Saved).LinkTarget);
        Assert.False(File.Exists(folder.File("elsewhere")));
    }

    [Fact]
    public void FailedWrite_KeepsTheEarlierFile()
    {
        File.WriteAllText(Saved, "earlier");

        Assert.Throws<BackupException>(
            () => Archive.WriteFile(Saved, static _ => throw new IOException("disk full")));

        Assert.Equal("earlier", File.ReadAllText(Assert.Single(Directory.GetFiles(folder.Path))));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(Encryption.ChunkBytes - 1)]
    [InlineData(Encryption.ChunkBytes)]
    [InlineData((2 * Encryption.ChunkBytes) + 1)]
    public void Encryption_ReturnsEveryLength(int length)
    {
        var plain = new byte[length];
        new Random(length).NextBytes(plain);

        Assert.Equal(plain, Decrypt(Encrypt(plain), Passphrase));
    }

    [Fact]
    public void Encryption_DistinguishesAWrongPassphrase_FromMissingOrReorderedChunks()
    {
        const int first = Encryption.HeaderBytes, size = Encryption.ChunkBytes + Encryption.TagBytes;
        var whole = Encrypt(new byte[(2 * Encryption.ChunkBytes) + 5]);
        byte[][] damaged =
        [
            whole[..20], whole[..first], whole[..(first + size)], whole[..^1], [.. whole, 0],
            [.. whole[..first], .. whole[(first + size)..(first + size + size)], .. whole[first..(first + size)],
                .. whole[(first + size + size)..]],
        ];

        Assert.All(damaged, bytes => Assert.Equal(
            Archive.Damaged().Message, Assert.Throws<BackupException>(() => Decrypt(bytes, Passphrase)).Message));
        Assert.NotEqual(
            Archive.Damaged().Message, Assert.Throws<BackupException>(() => Decrypt(whole, "another")).Message);
        Assert.NotEqual(whole[first..], Encrypt(new byte[(2 * Encryption.ChunkBytes) + 5])[first..]);
    }

    private static byte[] Encrypt(byte[] plain)
    {
        using var encrypted = new MemoryStream();
        Encryption.Encrypt(new MemoryStream(plain), encrypted, Passphrase, iterations: 1);
        return encrypted.ToArray();
    }

    private static byte[] Decrypt(byte[] encrypted, string passphrase)
    {
        using var plain = new MemoryStream();
        Encryption.Decrypt(new MemoryStream(encrypted), plain, () => passphrase);
        return plain.ToArray();
    }

    private static void Read(byte[] archive)
    {
        using var staging = new Staging();
        Archive.Read(new MemoryStream(archive), staging);
    }

    private static byte[] Pack(string manifest, TarEntry entry)
    {
        var packed = new MemoryStream();
        using (var tar = new TarWriter(new GZipStream(packed, CompressionLevel.Fastest)))
        {
            tar.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, "manifest.json")
            {
                DataStream = new MemoryStream(Encoding.UTF8.GetBytes(manifest)),
            });
            tar.WriteEntry(entry);
        }

        return packed.ToArray();
    }

    private void Save(string? passphrase)
    {
        using var staging = new Staging();
        staging.Add("files/etc", new StagedEntry(true, (UnixFileMode)0x5E8, "ha-api", "ha"));
        staging.AddText(Key, "the key");
        staging.AddText("files/etc/empty", "");
        var manifest = Manifest.Create(Manifest.Backup, "s1") with { CreatedAt = DateTimeOffset.UnixEpoch };
        Archive.Save(Saved, manifest, staging, passphrase);
    }
}
