using System.Collections.Frozen;
using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Finds what HAProxy reads when it loads a configuration, however it is named: in a line of it, in a list of
/// certificates, in the configuration of a filter, through a variable, beside a certificate, in a directory. One object
/// reads one configuration.
/// </summary>
internal sealed class HaproxyFileSearch(IEnumerable<string> environment)
{
    private const int MaxCount = 10_000;

    private const int MaxConfigLength = 8 * 1024 * 1024;

    // What these words name is written while HAProxy runs, by itself or for it, or is listened on or executed.
    // Answers of certificate authorities (OCSP) are fetched by each node for itself, every few days.
    private static readonly FrozenSet<string> NotRead = FrozenSet.Create(StringComparer.Ordinal,
        "pidfile", "server-state-file", "server-state-base", "server-state-file-base", "server-state-file-name",
        "stats-file", "shm-stats-file", "backing-file", "account-key", "ocsp", "chroot", "socket", "bind", "log",
        "unix-bind", "localpeer", "command");

    public static readonly FrozenSet<string> Sections = FrozenSet.Create(StringComparer.Ordinal,
        "global", "defaults", "frontend", "backend", "listen", "peers", "resolvers", "mailers", "http-errors",
        "userlist", "cache", "program", "ring", "fcgi-app", "log-forward", "log-profile", "crt-store", "acme",
        "traces");

    // Files beside a certificate that HAProxy looks for by itself.
    private static readonly ImmutableArray<string> Beside = [".key", ".issuer", ".sctl"];
    private static readonly ImmutableArray<string> Bundled = [".rsa", ".dsa", ".ecdsa"];

    private readonly ConfigurationTokenizer language = new(environment);
    private readonly SortedDictionary<string, FileStatus?> found = new(StringComparer.Ordinal);
    private readonly SortedSet<string> certificates = new(StringComparer.Ordinal);
    private readonly HashSet<string> absent = new(StringComparer.Ordinal);
    private readonly HashSet<string> read = new(StringComparer.Ordinal);
    private readonly HashSet<string> written = new(StringComparer.Ordinal);
    private Dictionary<string, string> bases = new(StringComparer.Ordinal);
    private Dictionary<string, string>? basesOutside;

    // Where relative names begin: HAProxy is started in the root directory.
    private string root = "/";

    /// <param name="config">Files and directories, separated by spaces.</param>
    public HaproxyFiles Read(string config)
    {
        var paths = HaproxyParameters.ConfigPaths(config);
        var main = new SeenFile(paths[0], FileStatus.Of(paths[0]));
        foreach (var path in paths.Skip(1).Where(static path => !File.Exists(path))) found[path] = FileStatus.Of(path);
        foreach (var file in HaproxyFiles.Parsed(config)) ReadConfiguration(file);

        found.Remove(main.Path);
        foreach (var path in written) found.Remove(path);
        var generated = GeneratedLayout.Beside(main.Path);
        if (!paths.Contains(generated.Directory)) absent.Add(generated.ServicesFile);
        return new HaproxyFiles(
            [main, .. found.Take(MaxCount).Select(static pair => new SeenFile(pair.Key, pair.Value))],
            [.. certificates.Where(found.ContainsKey)])
        {
            Absent = [.. absent.Except(written)],
        };
    }

    private void ReadConfiguration(string path)
    {
        foreach (var line in Lines(path))
        {
            var words = language.Cut(line);
            if (words.Count > 0 && !language.Change(words)) ReadLine(words, path);
        }
    }

    private void ReadLine(List<string> words, string file)
    {
        if (Sections.Contains(words[0])) EnterSection(words[0]);
        if (words is ["default-path", _, ..]) root = Root(words, file);
        // Conditions contain patterns such as "path_beg /etc/passwd": only -f names a file there.
        var isCondition = words[0] == "acl";
        // The names and addresses of thousands of servers would each cost a lookup.
        for (var i = words[0] == "server" ? 3 : 1; i < words.Count; i++)
        {
            if (words[i] is "{" or "!{") isCondition = true;
            else if (words[i] == "}") isCondition = false;
            else if (!isCondition || words[i - 1] == "-f") Take(words[i - 1], words[i]);
            else TakeArguments(words[i]);
        }
    }

    // The directories that a store of certificates names hold for that store only.
    private void EnterSection(string section)
    {
        bases = basesOutside ?? bases;
        basesOutside = section == "crt-store" ? bases : null;
        if (basesOutside is not null) bases = new Dictionary<string, string>(bases, StringComparer.Ordinal);
    }

    private static string Root(List<string> words, string file)
    {
        var directory = Path.GetDirectoryName(file) ?? "/";
        return words[1] switch
        {
            "config" => directory,
            "parent" => Path.GetDirectoryName(directory) ?? "/",
            "origin" when words.Count > 2 => Path.Combine("/", words[2]),
            _ => "/",
        };
    }

    private void Take(string before, string word)
    {
        if (NotRead.Contains(before))
        {
            var path = Locate(word, "server-state-base");
            written.AddRange([path, path + ".bak"]);
            if (before == "server-state-base") bases[before] = path;
            return;
        }

        switch (before)
        {
            case "crt-base" or "ca-base" or "key-base":
                bases[before] = Path.Combine("/", word);
                break;
            case "crt":
                TakeCertificates(Locate(word, "crt-base"));
                break;
            case "crt-list":
                ReadList(Locate(word, "crt-base"));
                break;
            case "key":
                TakeFile(Locate(word, "key-base"));
                break;
            case "ca-file" or "ca-verify-file" or "ca-sign-file" or "crl-file" or "httpclient.ssl.ca-file"
                or "issuers-chain-path":
                TakeDirectory(Locate(word, "ca-base"));
                break;
            case "config":
                ReadConfiguration(Locate(word, null));
                break;
            case "lua-prepend-path":
                TakeModules(word);
                break;
            default:
                TakeText(word);
                TakeArguments(word);
                break;
        }
    }

    // Maps and keys are named inside brackets: map_str(/etc/haproxy/hosts.map,default).
    private void TakeArguments(string word)
    {
        if (!word.Contains('(')) return;
        foreach (var argument in word.Split('(', ',', ')').Skip(1)) TakeText(argument.Trim('"', '\'', ' '));
    }

    // A text that may be the name of a file: a relative one only when it looks like one.
    private void TakeText(string text)
    {
        if (text.StartsWith("opt@", StringComparison.Ordinal)) text = text[4..];
        else if (text.StartsWith("file@", StringComparison.Ordinal)) text = text[5..];
        if (text.AsSpan().ContainsAny('.', '/')) TakeFile(Locate(text, null), isGuess: !text.StartsWith('/'));
    }

    private string Locate(string word, string? directory)
    {
        if (word.StartsWith('/')) return word;
        var plain = Path.Join(root, word);
        if (directory is null || !bases.TryGetValue(directory, out var below)) return plain;
        below = Path.Join(below, word);
        return FileStatus.Of(below) is null && FileStatus.Of(plain) is not null ? plain : below;
    }

    // A guess is not watched while it is missing, because there are several for each certificate.
    private bool TakeFile(string path, bool isGuess = false)
    {
        if (found.ContainsKey(path)) return true;
        if (path.StartsWith("/dev/", StringComparison.Ordinal) || path.StartsWith("/proc/", StringComparison.Ordinal)
            || found.Count > MaxCount) return false;
        var status = FileStatus.Of(path);
        if (status is null && !isGuess && absent.Count < MaxCount) absent.Add(path);
        if (status is not { IsFile: true }) return false;
        found.Add(path, status);
        return true;
    }

    // A file, or all files of a directory.
    private void TakeDirectory(string path)
    {
        if (TakeFile(path) || FileStatus.Of(path) is not { IsDirectory: true } directory) return;
        found[path] = directory;
        foreach (var file in Entries(path)) TakeFile(file);
    }

    private void TakeCertificates(string path)
    {
        if (FileStatus.Of(path) is { IsDirectory: true } directory)
        {
            found[path] = directory;
            foreach (var file in Entries(path).Where(static one => !Path.GetFileName(one).StartsWith('.')
                && !Beside.Contains(Path.GetExtension(one)) && Path.GetExtension(one) != ".ocsp"))
            {
                TakeCertificate(file);
            }
        }
        else if (!TakeCertificate(path))
        {
            foreach (var kind in Bundled) TakeCertificate(path + kind);
        }
    }

    private bool TakeCertificate(string path)
    {
        if (!TakeFile(path)) return false;
        certificates.Add(path);
        foreach (var kind in Beside)
        {
            TakeFile(path + kind, isGuess: true);
            if (path.EndsWith(".crt", StringComparison.Ordinal)) TakeFile(path[..^4] + kind, isGuess: true);
        }

        return true;
    }

    // Lines are: CERTIFICATE [words as in a bind line] NAME...
    private void ReadList(string path)
    {
        foreach (var line in Lines(path).Where(static one => !one.StartsWith('#')))
        {
            var words = line.Replace("[", " [ ", StringComparison.Ordinal).Replace("]", " ] ", StringComparison.Ordinal)
                .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 0) continue;
            TakeCertificates(Locate(words[0], "crt-base"));
            for (var i = 3; i < Array.IndexOf(words, "]"); i++) Take(words[i - 1], words[i]);
        }
    }

    // "/usr/share/haproxy-lua/?/init.lua" is where scripts find what they ask for.
    private void TakeModules(string pattern)
    {
        var at = pattern.IndexOf('?', StringComparison.Ordinal);
        if (at < 1 || Path.GetDirectoryName(pattern[..at]) is not { } directory) return;
        var rest = pattern[(at + 1)..];
        foreach (var entry in Entries(directory))
        {
            var path = rest.StartsWith('/') ? entry + rest : entry;
            if (path.StartsWith(pattern[..at], StringComparison.Ordinal)
                && path.EndsWith(rest, StringComparison.Ordinal)) TakeFile(path);
        }
    }

    /// <summary>The entries of a directory by name; none if it cannot be read.</summary>
    public static IEnumerable<string> Entries(string directory)
    {
        try
        {
            return [.. Directory.EnumerateFileSystemEntries(directory).Order(StringComparer.Ordinal).Take(MaxCount)];
        }
        catch (Exception unreadable) when (HaproxyFiles.IsUnreadable(unreadable))
        {
            return [];
        }
    }

    // Each file once: a configuration may name itself.
    private string[] Lines(string path)
    {
        if (!read.Add(path) || !TakeFile(path) || found[path] is { Length: > MaxConfigLength }) return [];
        try
        {
            return File.ReadAllLines(path);
        }
        catch (Exception unreadable) when (HaproxyFiles.IsUnreadable(unreadable))
        {
            return [];
        }
    }
}
