using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.ProxyManager;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>Finds and reads Nginx Proxy Manager's folders <c>data</c> and <c>letsencrypt</c>, by their content.
/// </summary>
internal static class NpmFolder
{
    private const string Database = "database.sqlite";
    private const int MaxFileBytes = 4 << 20;

    // Deep enough for a copy of Docker's volumes. A skipped folder could hold what protects a site.
    private static readonly EnumerationOptions Deep =
        new() { RecurseSubdirectories = true, MaxRecursionDepth = 5, IgnoreInaccessible = false };

    /// <param name="path">A folder that contains both, the folder <c>data</c>, or the database in it.</param>
    /// <exception cref="CommandException">There is no usable database, or a file cannot be read.</exception>
    public static NpmData Read(string path)
    {
        try
        {
            var given = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
            var database = File.Exists(given) ? given : FindDatabase(given);
            var data = Path.GetDirectoryName(database)!;
            var tables = ReadTables(database);
            Dictionary<string, string> files = [];
            foreach (var folder in NpmData.HostTables.AddRange("stream", "custom"))
                AddFiles(files, data, $"nginx/{folder}", "*.conf");
            AddCertificates(files, Path.Join(data, "custom_ssl"));
            if (FindCertbot(database == given ? data : given, Path.Join(data, "../letsencrypt")) is { } certbot)
            {
                AddFiles(files, certbot, "renewal", "npm-*.conf");
                AddFiles(files, certbot, "credentials", "credentials-*");
                AddCertificates(files, Path.Join(certbot, "live"));
                // Many ways of copying lose the links in live.
                AddCertificates(files, Path.Join(certbot, "archive"));
            }

            return new(tables, files);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"the copy cannot be read: {error.Message}"
                + (error is UnauthorizedAccessException ? " Run this as root." : ""), ExitCode.Failed);
        }
    }

    private static string FindDatabase(string root) => Directory.EnumerateFiles(root, Database, Deep)
        .GroupBy(static file => file.Count('/')).MinBy(static level => level.Key)?.ToList() switch
    {
        [var only] => only,
        null => throw new CommandException($"{root} has no {Database}; name a copy of the folders data and "
            + "letsencrypt. If Nginx Proxy Manager uses MySQL, MariaDB or PostgreSQL, convert that database to SQLite, "
            + $"and save it as data/{Database}", ExitCode.Configuration),
        var several => throw new CommandException(
            $"there are several databases; name one of {string.Join(", ", several)}", ExitCode.Usage),
    };

    private static ILookup<string, Dictionary<string, string>> ReadTables(string database)
    {
        try
        {
            return SqliteTables.Read(database, NpmData.AllTables);
        }
        catch (InvalidDataException error)
        {
            throw new CommandException($"{database} cannot be read: {error.Message}; unpack an archive first, and copy "
                + "the data while Nginx Proxy Manager is stopped", ExitCode.Configuration);
        }
    }

    private static string? FindCertbot(params string[] places) => places.Where(Directory.Exists)
        .SelectMany(static place => Directory.EnumerateDirectories(place, "npm-*", Deep)).Select(Path.GetDirectoryName)
        .Where(static parent => Path.GetFileName(parent) is "live" or "archive").Select(Path.GetDirectoryName)
        .FirstOrDefault();

    private static void AddFiles(Dictionary<string, string> files, string root, string folder, string pattern)
    {
        if (!Directory.Exists(Path.Join(root, folder))) return;
        foreach (var file in Directory.EnumerateFiles(Path.Join(root, folder), pattern))
            files[$"{folder}/{Path.GetFileName(file)}"] = ReadText(file);
    }

    // In the archive, each renewal has the next number.
    private static void AddCertificates(Dictionary<string, string> files, string parent)
    {
        const string Chain = "fullchain";
        foreach (var folder in Directory.Exists(parent) ? Directory.GetDirectories(parent, "npm-*") : [])
        {
            var number = Directory.EnumerateFiles(folder, $"{Chain}*.pem")
                .Select(static file => Path.GetFileNameWithoutExtension(file)[Chain.Length..])
                .MaxBy(static text => Unsigned.Parse<int>(text) ?? (text.Length == 0 ? int.MaxValue : 0));
            if (ReadPem($"{folder}/{Chain}{number}.pem") is { } chain
                && ReadPem($"{folder}/privkey{number}.pem") is { } key)
                files.TryAdd(Path.GetFileName(folder), $"{chain}\n{key}");
        }
    }

    // A link may be broken, or have become a file with its target's name.
    private static string? ReadPem(string file)
    {
        try
        {
            return ReadText(file) is var text && text.Contains("-----BEGIN ", StringComparison.Ordinal) ? text : null;
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    private static string ReadText(string file) => new FileInfo(file).Length <= MaxFileBytes ? File.ReadAllText(file)
        : throw new IOException($"{file} is larger than {MaxFileBytes >> 20} MiB.");
}
