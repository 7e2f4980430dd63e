namespace Ha.Tests;

/// <summary>
/// Compares one part of the public interface with what each release offered (tests/releases/README.md). A part is a
/// list of lines, one for each thing that a client can depend on. Lines may be added, but none may disappear.
/// </summary>
internal static class ReleasedInterface
{
    private static string Releases => Path.Combine(AppContext.BaseDirectory, "releases");

    public static void AssertKept(string part, IEnumerable<string> current)
    {
        var offered = new SortedSet<string>(current, StringComparer.Ordinal);
        // The next release copies these lists.
        var today = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "../../../interface"));
        File.WriteAllLines(Path.Combine(today.FullName, $"{part}.txt"), offered);

        var released = Directory.GetDirectories(Releases)
            .Select(release => (Name: Path.GetFileName(release), List: $"{release}/interface/{part}.txt"))
            .Where(static release => File.Exists(release.List)).ToList();
        Assert.True(released.Count > 0, $"No release has the file interface/{part}.txt.");
        var lost = released.SelectMany(release => File.ReadLines(release.List)
            .Where(line => !offered.Contains(line)).Select(line => $"{release.Name}: {line}")).ToList();
        Assert.True(lost.Count == 0, $"This build lacks {lost.Count} items of the released interface '{part}'. "
            + $"Restore them; a new name needs the old one as an alias.\n{string.Join('\n', lost.Take(40))}");
    }
}
