using Ha.Agent.Linux.Interop;
using Ha.Core.Catalog;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Checks;

/// <summary>
/// Checks a file's presence or absence, age and content. A hung file system blocks a thread uninterruptibly, so each
/// probe gets its own, and a check whose last thread still hangs fails without starting another.
/// </summary>
internal sealed class FileCheck(TimeProvider time) : ICheckKind
{
    private const int MaxContentLength = 64 * 1024;

    private readonly ConcurrentDictionary<string, Thread> hanging = new(StringComparer.Ordinal);

    public CheckFinding Probe(CheckAttempt attempt)
    {
        var path = attempt.Parameter(CheckParameters.Path);
        if (hanging.TryGetValue(attempt.Check.Id, out var last))
        {
            if (last.IsAlive) return Hangs(path);
            hanging.TryRemove(attempt.Check.Id, out _);
        }

        CheckFinding? found = null;
        Exception? thrown = null;
        var thread = new Thread(() =>
        {
            try
            {
                found = Evaluate(attempt, path);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                thrown = e;
            }
        }) { IsBackground = true, Name = $"check {attempt.Check.Id}" };
        thread.Start();
        if (!thread.Join(attempt.Left))
        {
            hanging[attempt.Check.Id] = thread;
            return Hangs(path);
        }

        if (thrown is not null && Shortage.Of(thrown) is not null)
            throw new ProbeNotRunException(thrown.Message, thrown);
        return found ?? CheckFinding.Bad(thrown!.Message);
    }

    private static CheckFinding Hangs(string path) => CheckFinding.Bad(CheckResultMessages.FileCheckBlocked(path));

    private static CheckFinding Existence(string path, bool exists, bool mustExist) =>
        new(exists == mustExist, CheckResultMessages.FileCheckExistence(path, exists).Text);

    private CheckFinding Evaluate(CheckAttempt attempt, string path)
    {
        var file = new FileInfo(path);
        if (attempt.Parameter(CheckParameters.State) == CheckParameters.Absent)
            return Existence(path, file.Exists || Directory.Exists(path), mustExist: false);
        if (attempt.Parameter(CheckParameters.State) == CheckParameters.Zero) return RequireZero(file);
        if (!file.Exists)
        {
            var isDirectory = Directory.Exists(path) && !attempt.Check.Parameters.ContainsKey(CheckParameters.Contains);
            return Existence(path, isDirectory, mustExist: true);
        }

        if (attempt.Parameter(CheckParameters.MaxAge) is { Length: > 0 } age)
        {
            var modified = new DateTimeOffset(file.LastWriteTimeUtc);
            if (time.GetUtcNow() - modified > DurationText.TryParse(age)!.Value)
                return CheckFinding.Bad(CheckResultMessages.FileCheckTooOld(path, modified, age));
        }

        return attempt.Parameter(CheckParameters.Contains) is { Length: > 0 } wanted ? Search(path, wanted)
            : Existence(path, exists: true, mustExist: true);
    }

    // As in keepalived's track_file, a missing file and a text that is not a number count as 0.
    private static CheckFinding RequireZero(FileInfo file)
    {
        using var content = file.Exists ? file.Open(FileMode.Open, FileAccess.Read, FileShare.ReadWrite) : Stream.Null;
        Span<byte> text = stackalloc byte[64];
        _ = System.Buffers.Text.Utf8Parser.TryParse(
            text[..content.Read(text)].TrimStart(" \t"u8), out long number, out _);
        return new(number == 0, CheckResultMessages.FileCheckNumber(file.FullName, number).Text);
    }

    private static CheckFinding Search(string path, string wanted)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var content = new byte[MaxContentLength];
        var length = file.ReadAtLeast(content, content.Length, throwOnEndOfStream: false);
        return content.AsSpan(0, length).IndexOf(Encoding.UTF8.GetBytes(wanted)) >= 0
            ? CheckFinding.Good(CheckResultMessages.FileCheckTextFound(path))
            : CheckFinding.Bad(CheckResultMessages.FileCheckTextMissing(path, wanted));
    }
}
