using System.Formats.Tar;
using System.IO.Compression;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Administration.Backups;

/// <summary>
/// The archive format: a gzip-compressed tar file with the manifest first and the checksums of all files last.
/// </summary>
internal static class Archive
{
    public const string StandardOutput = "-";

    private const string ManifestName = "manifest.json";
    private const string ChecksumsName = "SHA256SUMS";
    private const long MaxUnpackedBytes = 32L << 30;
    private const int MaxManifestBytes = 1 << 20;

    /// <summary>Writes an archive with mode 0600. After a failure, an earlier file of that name is unchanged.</summary>
    /// <param name="passphrase">Encrypts it; null for no encryption.</param>
    public static void Save(string path, Manifest manifest, Staging content, string? passphrase)
    {
        CheckTarget(path);
        using var packed = content.CreateScratchFile();
        Write(packed, manifest, content);
        packed.Position = 0;
        if (path != StandardOutput) WriteFile(path, Copy);
        else
        {
            // The console's stream ignores a closed pipe, which would make a lost archive a success.
            using var output = new FileStream(new SafeFileHandle(1, ownsHandle: false), FileAccess.Write, 0);
            Copy(output);
        }

        void Copy(FileStream file)
        {
            if (passphrase is null) packed.CopyTo(file);
            else Encryption.Encrypt(packed, file, passphrase);
        }
    }

    /// <summary>Replaces a file. It has mode 0600 unless <paramref name="write"/> changes that.</summary>
    public static void WriteFile(string path, Action<FileStream> write)
    {
        if (FileErrors.Catch(() => DurableFile.Replace(path, PrivateFile.Mode, write)) is { } error)
            throw new BackupException($"{path} cannot be written: {error.Message}");
    }

    /// <summary>Rejects a path that an archive cannot or must not replace.</summary>
    public static void CheckTarget(string path)
    {
        if (path == StandardOutput)
        {
            if (Console.IsOutputRedirected) return;
            throw new BackupException("standard output is a terminal; redirect it, or name a file");
        }

        if (path.Length == 0 || FileStatus.Of(path, follow: false) is { IsFile: false })
            throw new BackupException($"'{path}' is not a regular file; name a file for the archive");
        if (Path.GetDirectoryName(Path.GetFullPath(path)) is var directory && !Directory.Exists(directory))
            throw new BackupException($"the directory {directory} does not exist; create it first");
    }

    /// <summary>Decrypts, unpacks and verifies an archive file.</summary>
    /// <param name="passphrase">Called only if the archive is encrypted.</param>
    public static Manifest Load(string path, Staging into, Func<string> passphrase)
    {
        if (FileStatus.Of(path) is not { IsFile: true })
            throw new BackupException($"{path} does not exist, or is not a regular file");
        using var file = File.OpenRead(path);
        if (!Encryption.IsEncrypted(file)) return Read(file, into);
        using var packed = into.CreateScratchFile();
        Encryption.Decrypt(file, packed, passphrase);
        packed.Position = 0;
        return Read(packed, into);
    }

    /// <summary>Unpacks and verifies an archive that is not encrypted.</summary>
    public static Manifest Read(Stream packed, Staging into)
    {
        Manifest? manifest = null;
        var isIntact = IsIntact(packed);
        packed.Position = 0;
        try
        {
            using var unpacked = new GZipStream(packed, CompressionMode.Decompress, leaveOpen: true);
            using var tar = new TarReader(unpacked, leaveOpen: true);
            manifest = ReadManifest(tar.GetNextEntry());
            if (!isIntact) throw Damaged();
            ReadFiles(tar, into);
            return manifest;
        }
        catch (Exception e) when (e is InvalidDataException or EndOfStreamException or JsonException
            or FormatException or OverflowException or NotSupportedException or ArgumentException
            || (!isIntact && e is not BackupException))
        {
            throw manifest is null ? NotAnArchive() : Damaged();
        }
    }

    public static BackupException Damaged() =>
        new("the archive is truncated or damaged; copy it again, or use another backup");

    public static BackupException Newer(int format, int supported) => new($"the archive has format {format}, and this "
        + $"ha-agent reads formats up to {supported}; install the version that wrote the archive, or a newer one");

    private static BackupException NotAnArchive() =>
        new("the file is not an archive of 'ha-agent backup', or its beginning is damaged");

    // gzip verifies its checksum, which also covers names, modes and owners, at the end of the stream. It accepts a
    // stream that ends early, so the length in its trailer is the only sign that the check took place.
    private static bool IsIntact(Stream packed)
    {
        packed.Position = 0;
        using var unpacked = new GZipStream(packed, CompressionMode.Decompress, leaveOpen: true);
        var buffer = new byte[64 * 1024];
        long length = 0;
        try
        {
            while (length <= 2L * MaxUnpackedBytes && unpacked.Read(buffer) is var count and > 0) length += count;
        }
        catch (InvalidDataException)
        {
            return false;
        }

        if (length == 0) return false;
        packed.Seek(-sizeof(uint), SeekOrigin.End);
        packed.ReadExactly(buffer, 0, sizeof(uint));
        return BinaryPrimitives.ReadUInt32LittleEndian(buffer) == unchecked((uint)length);
    }

    private static void Write(Stream packed, Manifest manifest, Staging content)
    {
        using var compressed = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true);
        using var tar = new TarWriter(compressed, leaveOpen: true);
        Add(ManifestName, StagedEntry.Private,
            new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(manifest, BackupJson.Default.Manifest)));
        foreach (var (name, entry) in content.Entries)
        {
            using var data = entry.IsDirectory ? null : File.OpenRead(content.PathOf(name));
            Add(name, entry, data);
        }

        Add(ChecksumsName, StagedEntry.Private, new MemoryStream(Checksums(content)));

        void Add(string name, StagedEntry entry, Stream? data)
        {
            var header = new PaxTarEntry(entry.IsDirectory ? TarEntryType.Directory : TarEntryType.RegularFile, name)
            {
                Mode = entry.Mode, UserName = entry.Owner, GroupName = entry.Group,
                ModificationTime = manifest.CreatedAt,
            };
            if (data is not null) header.DataStream = data;
            tar.WriteEntry(header);
        }
    }

    private static Manifest ReadManifest(TarEntry? entry)
    {
        if (entry is not { Name: ManifestName, Length: <= MaxManifestBytes, DataStream: not null })
            throw NotAnArchive();
        var json = ReadAll(entry);
        var format = JsonSerializer.Deserialize(json, BackupJson.Default.ManifestFormat)?.Format ?? 0;
        if (format > Manifest.CurrentFormat) throw Newer(format, Manifest.CurrentFormat);
        return format < 1 ? throw NotAnArchive() : JsonSerializer.Deserialize(json, BackupJson.Default.Manifest)!;
    }

    private static void ReadFiles(TarReader tar, Staging into)
    {
        long bytes = 0;
        while (tar.GetNextEntry() is PosixTarEntry entry)
        {
            if (entry.Name == ChecksumsName)
            {
                var expected = Checksums(into);
                if (entry.Length == expected.Length && ReadAll(entry).AsSpan().SequenceEqual(expected)
                    && tar.GetNextEntry() is null) return;
                break;
            }

            var isDirectory = entry.EntryType == TarEntryType.Directory;
            var name = isDirectory ? entry.Name.TrimEnd('/') : entry.Name;
            _ = into.PathOf(name);
            if (!isDirectory && entry.EntryType != TarEntryType.RegularFile)
                throw new BackupException($"{name} in the archive is a link or a device, which no backup contains");
            if (into.Entries.ContainsKey(name) || (bytes += entry.Length) > MaxUnpackedBytes) break;
            into.Add(name, new StagedEntry(isDirectory, entry.Mode, entry.UserName, entry.GroupName), entry.DataStream);
        }

        throw Damaged();
    }

    private static byte[] ReadAll(TarEntry entry)
    {
        var bytes = new byte[entry.Length];
        entry.DataStream?.ReadExactly(bytes);
        return bytes;
    }

    // The format of sha256sum, so that an archive that was unpacked by hand can be checked too.
    private static byte[] Checksums(Staging content)
    {
        var text = new StringBuilder();
        foreach (var (name, _) in content.Entries.Where(static entry => !entry.Value.IsDirectory))
        {
            using var file = File.OpenRead(content.PathOf(name));
            text.Append(Convert.ToHexStringLower(SHA256.HashData(file))).Append("  ").Append(name).Append('\n');
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }
}
