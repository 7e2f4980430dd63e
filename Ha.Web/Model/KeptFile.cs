using Ha.Core.Masking;

namespace Ha.Web.Model;

/// <summary>
/// Keeps the text of a file without its secrets. A line that is unchanged becomes its fingerprint. Of the other lines,
/// only the public parts of HAProxy's directives stay.
/// </summary>
/// <param name="loaded">The file as the cluster has it; null if it is new or write-only.</param>
public sealed class KeptFile(string? loaded, Fingerprints fingerprints)
{
    private const char Unchanged = '=';
    private const char Public = '+';
    private const char Masked = '*';

    private readonly HashSet<string> loadedLines = [.. Lines(loaded ?? "")];
    private HashSet<string> masks = [];

    public KeptText Keep(string text, bool isHaproxy)
    {
        var lines = Lines(text).Select(line => KeepLine(line, isHaproxy)).ToList();
        var isUseful = !lines.Exists(IsMasked) || lines.Exists(static line => line[1..].Trim() is not ("" or "***"));
        return new(isUseful ? string.Join('\n', lines) : null, Places(lines));
    }

    /// <summary>Null if the stored text is damaged.</summary>
    public KeptText? Restore(string stored)
    {
        var known = loadedLines.ToDictionary(fingerprints.Of);
        var lines = stored.Split('\n').ToList();
        if (!lines.TrueForAll(static line => line is [Unchanged or Public or Masked, ..])) return null;
        // Another user may have changed a line in the meantime.
        lines = lines.ConvertAll(line => line[0] != Unchanged ? line
            : known.TryGetValue(line[1..], out var text) ? Public + text : Masked + SafeValues.Mask);
        masks = [.. lines.Where(IsMasked).Select(static line => line[1..].Trim())];
        var lineBreak = loaded?.Contains("\r\n", StringComparison.Ordinal) == true ? "\r\n" : "\n";
        return new(string.Join(lineBreak, lines.Select(static line => line[1..])), Places(lines));
    }

    /// <summary>The number of the first line that is still as masked as it was restored; null if there is none.
    /// </summary>
    public int? FirstMask(string text) =>
        masks.Count > 0 && Array.FindIndex(Lines(text), IsRestoredMask) is >= 0 and var index ? index + 1 : null;

    private static string[] Lines(string text) => text.Split(["\r\n", "\n"], StringSplitOptions.None);

    private static bool IsMasked(string line) => line[0] == Masked;

    private static ImmutableArray<string> Places(List<string> lines) =>
        [.. lines.Index().Where(static line => IsMasked(line.Item)).Select(static line => $"line {line.Index + 1}")];

    private bool IsRestoredMask(string line) => masks.Contains(line.Trim()) && !loadedLines.Contains(line);

    private string KeepLine(string line, bool isHaproxy)
    {
        if (string.IsNullOrWhiteSpace(line)) return Public + line;
        var shown = isHaproxy ? HaproxyLines.Mask(line) : SafeValues.Mask;
        return shown == line && !line.EndsWith(SafeValues.Mask, StringComparison.Ordinal) ? Public + line
            : loadedLines.Contains(line) ? Unchanged + fingerprints.Of(line) : Masked + shown;
    }
}
