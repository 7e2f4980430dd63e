using Ha.Agent.Linux.Interop;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>Reads keepalived's files and scripts for an import, and prints its report.</summary>
internal static class KeepalivedFiles
{
    public const string DefaultPath = "/etc/keepalived/keepalived.conf";

    private const int MaxMatches = 1000;
    private const int MaxScriptBytes = 64 * 1024;

    /// <exception cref="SetupException">The file cannot be read.</exception>
    public static KeepalivedFile Read(string path)
    {
        try
        {
            if (Directory.Exists(path)) throw new IOException("it is a directory; name the keepalived.conf in it");
            var content = ReadStart(path, KeepalivedFile.MaxLength + 1);
            if (content.Length > KeepalivedFile.MaxLength)
                throw new IOException($"it is larger than {KeepalivedFile.MaxLength >> 20} MiB");
            return new(path, UserText.Decode(content) ?? throw new SetupException(UserText.Rejection(path)));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new SetupException($"{path} cannot be read: {e.Message}");
        }
    }

    /// <summary>If the main file is a copy, the files of /etc/keepalived are looked for beside it first.</summary>
    public static KeepalivedHost HostOf(KeepalivedFile main)
    {
        IEnumerable<string> Find(string pattern) =>
            pattern.Split("/etc/keepalived/", 2) is ["", var rest]
            && Match(Path.Join(Path.GetDirectoryName(main.Path), rest)) is [_, ..] copies ? copies : Match(pattern);
        return new()
        {
            Find = pattern => Find(pattern).Select(Read),
            // A script is only searched for commands, and may be a binary program.
            ReadScript = path => Find(path).Where(static file => Libc.Access(file, Libc.Readable) == 0)
                .Select(static file => Encoding.UTF8.GetString(ReadStart(file, MaxScriptBytes))).FirstOrDefault(),
            HasScriptUser = Accounts.FindLogin("keepalived_script") is not null,
        };
    }

    public static string Describe(ImportLine line) => $"{line.File}:{line.Line}: " + line.Outcome switch
    {
        ImportOutcome.Translated => "translated",
        ImportOutcome.Default => "default",
        ImportOutcome.NotSupported or ImportOutcome.Invalid => "not supported",
    } + $": {line.Keyword}: {line.Message}";

    public static string Describe(ImportWarning warning) =>
        $"{(warning.Kind == ImportWarningKind.Error ? "error" : "warning")}: {warning.File}"
        + $"{(warning.Line > 0 ? $":{warning.Line}" : "")}: {warning.Message}";

    private static ReadOnlySpan<byte> ReadStart(string path, int maxBytes)
    {
        using var file = File.OpenRead(path);
        var buffer = GC.AllocateUninitializedArray<byte>(maxBytes);
        return buffer.AsSpan(0, file.ReadAtLeast(buffer, maxBytes, throwOnEndOfStream: false));
    }

    // Only regular files: reading a pipe or a device might never end.
    private static List<string> Match(string pattern) =>
        [.. Wildcards.Expand(pattern, MaxMatches).Where(static path => FileStatus.Of(path) is { IsFile: true })];
}
