using System.Formats.Tar;
using System.IO.Compression;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.ProxyManager;

namespace Ha.Agent.Commands;

/// <summary>Reads an uploaded archive of Nginx Proxy Manager's folders. No entry can name a file of the node.</summary>
internal static class NpmArchive
{
    private const int MaxBytes = 64 << 20, MaxEntries = 50_000;

    /// <exception cref="CommandException">The archive is unusable.</exception>
    public static NpmData Read(byte[] archive)
    {
        var folder = Directory.CreateTempSubdirectory("ha-import-");
        // One level down, because the certificates are also looked for beside the database's folder.
        var root = folder.CreateSubdirectory("upload").FullName;
        try
        {
            using Stream content = archive is [0x1f, 0x8b, ..]
                ? new GZipStream(new MemoryStream(archive), CompressionMode.Decompress) : new MemoryStream(archive);
            Unpack(content, root);
            return NpmFolder.Read(root);
        }
        catch (Exception error) when (error is CommandException or IOException or InvalidDataException
            or FormatException or ArgumentException or NotSupportedException or OverflowException)
        {
            var cause = error.Message.Replace($"{root}/", "", StringComparison.Ordinal)
                .Replace(root, "the archive", StringComparison.Ordinal).TrimEnd('.');
            throw new CommandException(error is CommandException ? cause : $"the archive cannot be read: {cause}. "
                + "Create it with: tar czhf npm.tar.gz --exclude=logs data letsencrypt", ExitCode.Configuration);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static void Unpack(Stream content, string root)
    {
        using var reader = new TarReader(content);
        for (var (entries, bytes) = (1, 0L); reader.GetNextEntry() is { } entry; entries++)
        {
            if ((bytes += entry.Length) > MaxBytes || entries > MaxEntries)
                throw new IOException($"it has more than {MaxBytes >> 20} MiB or {MaxEntries} files");
            if (entry.Name.Split('/').Contains("..")) throw new IOException("a path in it contains '..'");
            var path = Path.Join(root, entry.Name);
            if (entry.EntryType is TarEntryType.RegularFile or TarEntryType.V7RegularFile)
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                using var file = File.Create(path);
                entry.DataStream?.CopyTo(file);
            }
            // A certificate is also at its link's target. Any other link could lead to what protects a site.
            else if (entry.LinkName.Length > 0 && Path.GetExtension(path) != ".pem")
            {
                throw new IOException($"{entry.Name} is a link");
            }
        }
    }
}
