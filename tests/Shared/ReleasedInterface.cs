namespace Ha.Tests;

/// <summary>
/// Compares one part of the public interface with what the last release offered (tests/releases/README.md). A part is a
/// list of lines, one for each thing that a client can depend on. A line may disappear only if removed.txt says so.
/// </summary>
internal static class ReleasedInterface
{
    public static string Folder => Path.Combine(AppContext.BaseDirectory, "releases", "ea04d9aa");

    public static void AssertKept(string part, IEnumerable<string> current)
    {
        var offered = new SortedSet<string>(current, StringComparer.Ordinal);
        // The next release copies these lists.
        var today = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "../../../interface"));
        File.WriteAllLines(Path.Combine(today.FullName, $"{part}.txt"), offered);

        var lost = WithoutRemoved(part, File.ReadLines($"{Folder}/interface/{part}.txt").Except(offered));
        Assert.True(lost.Count == 0, $"This build lacks {lost.Count} items of the released interface '{part}'. Restore "
            + $"them, or list them in removed.txt and the changelog.\n{string.Join('\n', lost.Take(40))}");
    }

    /// <summary>The lines that removed.txt does not exempt.</summary>
    public static List<string> WithoutRemoved(string part, IEnumerable<string> lines)
    {
        var removed = File.ReadLines($"{Folder}/../removed.txt").Select(static line => line.Split(": ", 2))
            .Where(entry => entry[0] == part).Select(static entry => entry[1]).ToList();
        return [.. lines.Where(line => !removed.Exists(text => line.Contains(text, StringComparison.Ordinal)))];
    }
}
