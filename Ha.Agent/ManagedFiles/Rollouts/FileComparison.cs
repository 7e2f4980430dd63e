using System.Text.Unicode;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Compares two lists of files, without revealing a secret one.</summary>
internal static class FileComparison
{
    // Even if JSON escapes every character, the result fits in a line of the control protocol.
    private const int MaxCharacters = 512 * 1024;
    private const int CharactersPerLine = 16;
    private const int MaxLines = 200_000;

    /// <summary>The files that differ, sorted by path.</summary>
    public static ImmutableArray<FileDifference> Of(
        BlobStore blobs, IEnumerable<ManagedFile> before, IEnumerable<ManagedFile> after)
    {
        var oldFiles = before.ToDictionary(static file => file.Path);
        var newFiles = after.ToDictionary(static file => file.Path);
        var room = MaxCharacters;
        return [.. oldFiles.Keys.Union(newFiles.Keys).Order(StringComparer.Ordinal)
            .Select(path => Compare(path, oldFiles.GetValueOrDefault(path), newFiles.GetValueOrDefault(path)))
            .OfType<FileDifference>()];

        FileDifference? Compare(string path, ManagedFile? old, ManagedFile? next)
        {
            if (old?.Hash == next?.Hash) return null;
            var difference = new FileDifference { Path = path, Origin = (next ?? old)!.Origin };
            if (old?.IsSecret == true || next?.IsSecret == true)
                return difference with { Remark = "the file is secret" };
            if (room <= 0) return difference with { Remark = "the diff is too long; compare this file alone" };
            if (Lines(blobs, old) is not { } oldLines || Lines(blobs, next) is not { } newLines)
                return difference with { Remark = "the file is binary or has too many lines" };
            var all = LineDifference.Of(oldLines, newLines);
            ImmutableArray<ComparedLine> shown =
                [.. all.TakeWhile(line => (room -= line.Text.Length + CharactersPerLine) >= 0)];
            return difference with
            {
                Lines = shown,
                Remark = shown.Length < all.Length || all.Length == LineDifference.MaxLines ? "the diff is truncated"
                    : !all.IsEmpty ? null
                    : old is null || next is null ? "the file is empty" : "only the final line break differs",
            };
        }
    }

    private static ImmutableArray<string>? Lines(BlobStore blobs, ManagedFile? file)
    {
        ReadOnlySpan<byte> content = file is null ? [] : blobs.Read(file.Hash);
        if (content.Contains((byte)0) || !Utf8.IsValid(content) || content.Count((byte)'\n') > MaxLines) return null;
        var lines = Encoding.UTF8.GetString(content).Split('\n');
        return ImmutableArray.Create(lines, 0, lines[^1].Length == 0 ? lines.Length - 1 : lines.Length);
    }
}
