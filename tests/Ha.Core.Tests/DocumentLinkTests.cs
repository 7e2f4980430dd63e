using System.Text.RegularExpressions;

namespace Ha.Core.Tests;

/// <summary>Pages can be renamed and split without leaving a dead reference.</summary>
public sealed partial class DocumentLinkTests
{
    private static readonly string[] Products = ["Ha.Core", "Ha.Agent", "Ha.Api", "Ha.Web", "packaging"];

    [Fact]
    public void Links_LeadToAFileAndItsHeading() => Assert.Empty(
        from page in Repository.Files("")
        where page.EndsWith(".md", StringComparison.Ordinal)
        from link in Link().Matches(Prose(page))
        let path = link.Groups["path"].Value
        let target = path.Length == 0 ? page : Path.GetFullPath(path, Path.GetDirectoryName(page)!)
        where !Path.Exists(target)
            || (link.Groups["anchor"].Success && !Anchors(target).Contains(link.Groups["anchor"].Value))
        select $"{Path.GetRelativePath(Repository.Root, page)}: {link.Value}");

    [Fact]
    public void PagesThatTheProductNames_Exist() => Assert.Empty(
        from file in Products.SelectMany(Repository.Files)
        where Path.GetExtension(file) is ".cs" or ".sh" or ".service"
        from page in NamedPage().Matches(File.ReadAllText(file))
        where !File.Exists(Path.Combine(Repository.Root, "docs", page.Groups["page"].Value))
        select $"{Path.GetRelativePath(Repository.Root, file)}: {page.Value}");

    private static string Prose(string page) =>
        string.Concat(File.ReadAllText(page).Split("```").Where(static (_, index) => index % 2 == 0));

    private static IEnumerable<string> Anchors(string page) => Prose(page).Split('\n')
        .Where(static line => line.StartsWith('#'))
        .Select(static heading => string.Concat(heading.TrimStart('#').Trim()
            .Where(static letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-' or '_')
            .Select(static letter => letter == ' ' ? '-' : char.ToLowerInvariant(letter))));

    [GeneratedRegex(@"\]\((?<path>[^):#\s]*)(#(?<anchor>[^)\s]+))?\)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Link();

    [GeneratedRegex(@"(docs|doc/ha-appliance)/(?<page>[a-z/-]+\.md)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex NamedPage();
}
