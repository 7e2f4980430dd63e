using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>
/// The text of an HAProxy's main files. Referenced files are not read, because they may be keys.
/// </summary>
/// <param name="Files">Each file with its lines, in the order in which HAProxy reads them.</param>
/// <param name="Problem">Why the files could not be read; null on success.</param>
internal sealed record ConfigurationText(ImmutableArray<ConfigurationFile> Files, string? Problem)
{
    public static ConfigurationText Of(HaproxyContent content) => new(
        [.. content.Files.Select(static file =>
            new ConfigurationFile(file.Path, [.. LinesOf(file.Text)]))], content.Problem);

    private static IEnumerable<string> LinesOf(string text)
    {
        using var reader = new StringReader(text);
        while (reader.ReadLine() is { } line) yield return line;
    }
}

internal sealed record ConfigurationFile(string Path, ImmutableArray<string> Lines);
