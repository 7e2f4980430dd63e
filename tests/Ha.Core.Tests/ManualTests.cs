using System.Text.RegularExpressions;

namespace Ha.Core.Tests;

/// <summary>Users can find every page, and need no knowledge of the project's history to read it.</summary>
public sealed partial class ManualTests
{
    private static readonly string[] TopPages =
        ["README.md", "CHANGELOG.md", "SECURITY.md", "docs/README.md", "docker/README.md"];

    private static readonly string[] UserSections = ["getting-started", "concepts", "operating", "reference"];
    private static readonly string[] ChangeKinds = ["Upgrade notes", "Security", "Added", "Fixed"];

    [Fact]
    public void UserPages_HaveNoCommitHash() => Assert.Empty(Find(CommitHash()));

    [Fact]
    public void UserPages_HaveNoInternalTargets() => Assert.Empty(Find(InternalTarget()));

    [Theory]
    [InlineData("Release db4ea691 keeps", true)]
    [InlineData("as of `0ed3820`.", true)]
    [InlineData("route_tables=rtb-0a1b2c3d", false)]
    [InlineData("1 to 2147483647", false)]
    [InlineData("a defaced page", false)]
    public void CommitHash_DiffersFromIdsNumbersAndWords(string text, bool isHash) =>
        Assert.Equal(isHash, CommitHash().IsMatch(text));

    [Fact]
    public void Index_LinksToEveryPage()
    {
        var index = Read("docs/README.md");

        Assert.All(Pages("docs").Except(TopPages), page =>
            Assert.Contains($"]({Path.GetRelativePath("docs", page)})", index, StringComparison.Ordinal));
        Assert.Contains("](docs/README.md)", Read("README.md"), StringComparison.Ordinal);
    }

    [Fact]
    public void Changelog_SortsEveryEntryUnderAStandardHeading() =>
        Assert.All(Read("CHANGELOG.md").Split("\n## ").Skip(1), static release =>
        {
            var parts = release.Split("\n### ");
            var headings = parts.Skip(1).Select(static part => part.Split('\n')[0]).ToList();

            Assert.DoesNotContain("\n- ", parts[0], StringComparison.Ordinal);
            Assert.Equal(ChangeKinds.Intersect(headings), headings);
        });

    private static string Read(string page) => File.ReadAllText(Path.Combine(Repository.Root, page));

    private static IEnumerable<string> Pages(string directory) => Repository.Files(directory)
        .Where(static file => Path.GetExtension(file) == ".md")
        .Select(static file => Path.GetRelativePath(Repository.Root, file));

    private static IEnumerable<string> Find(Regex pattern) =>
        from page in UserSections.SelectMany(static section => Pages($"docs/{section}")).Concat(TopPages)
        from match in pattern.Matches(Read(page))
        select $"{page}: {match.Value}";

    [GeneratedRegex(@"(?<![\w-])(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{7,40}(?![\w-])", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex CommitHash();

    [GeneratedRegex(@"\*\*missed\*\*|\| target \||\btarget (is|of) \d", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex InternalTarget();
}
