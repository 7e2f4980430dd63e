using System.Net;

namespace Ha.Agent.Configuration;

/// <summary>A peer's address in ha.cf, and the interface by which this host reaches it.</summary>
/// <param name="Interface">Name of the interface.</param>
/// <param name="Address">The address.</param>
internal sealed record PeerLine(string Interface, string Address)
{
    /// <inheritdoc/>
    public override string ToString() =>
        $"{(Address.Contains(':', StringComparison.Ordinal) ? "ucast6" : "ucast")} {Interface} {Address}";
}

/// <summary>
/// The text of ha.cf with a node more, less, or at another address. Everything else stays as it is, comments too.
/// </summary>
internal static class HaCfText
{
    private static readonly char[] Blanks = [' ', '\t', '\r', ','];

    /// <summary>With a further node at the end, and the ways to it where the file has such ways.</summary>
    public static string Add(string text, string node, IEnumerable<PeerLine> ways)
    {
        var lines = Lines(text);
        Insert(lines, static words => words[0] == "node", [$"node {node}"]);
        if (lines.Exists(static line => IsUnicast(Words(line))))
        {
            Insert(lines, IsUnicast, ways.Where(way => !lines.Exists(line => AddressIn(line) == way.Address))
                .Select(static way => way.ToString()));
        }

        return string.Join('\n', lines);
    }

    /// <summary>Without a node and the ways to it. The last way stays: there is no ha.cf without one.</summary>
    public static string Remove(string text, string node, IReadOnlyCollection<string> addresses)
    {
        var lines = new List<string>();
        var left = Lines(text).Count(line => AddressIn(line) is { } address && !addresses.Contains(address));
        foreach (var line in Lines(text))
        {
            var words = Words(line);
            if (AddressIn(line) is { } address && addresses.Contains(address) && left > 0) continue;
            var names = words is ["node", ..] ? words[1..]
                .Where(one => !one.Equals(node, StringComparison.OrdinalIgnoreCase)).ToArray() : words;
            if (words is not ["node", ..] || names.Length == words.Length - 1) lines.Add(line);
            else if (names.Length > 0) lines.Add($"node {string.Join(' ', names)}");
        }

        return string.Join('\n', lines);
    }

    /// <summary>With a node at other addresses than before.</summary>
    public static string Move(string text, IReadOnlyCollection<string> former, ImmutableArray<PeerLine> ways)
    {
        var lines = Lines(text);
        var first = lines.FindIndex(line => AddressIn(line) is { } address && former.Contains(address));
        if (first < 0) return text;
        var before = lines.Take(first).ToList();
        var after = lines.Skip(first).Where(line => AddressIn(line) is not { } address || !former.Contains(address));
        return string.Join('\n', [.. before, .. ways.Select(static way => way.ToString()), .. after]);
    }

    private static void Insert(List<string> lines, Func<string[], bool> isAlike, IEnumerable<string> added)
    {
        var last = lines.FindLastIndex(line => Words(line) is { Length: > 0 } words && isAlike(words));
        // The last line may have no end.
        lines.InsertRange(last >= 0 ? last + 1 : lines[^1].Length == 0 ? lines.Count - 1 : lines.Count, added);
    }

    private static List<string> Lines(string text) => [.. text.Split('\n')];

    private static string[] Words(string line) =>
        line.Split('#', 2)[0].Split(Blanks, StringSplitOptions.RemoveEmptyEntries);

    private static bool IsUnicast(string[] words) => words is ["ucast" or "ucast6", _, _, ..];

    // One address of version 6 has many spellings.
    private static string? AddressIn(string line) =>
        Words(line) is not [_, _, var written, ..] words || !IsUnicast(words) ? null
        : IPAddress.TryParse(written, out var address) ? address.ToString() : written;
}
