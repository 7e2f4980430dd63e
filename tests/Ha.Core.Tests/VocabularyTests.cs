using System.Text.RegularExpressions;

namespace Ha.Core.Tests;

/// <summary>The manual, messages and comments avoid words that an operator would not search for.</summary>
public sealed partial class VocabularyTests
{
    private static readonly string[] Products = ["Ha.Core", "Ha.Agent", "Ha.Api", "Ha.Web"];

    [Fact]
    public void Documentation_HasNoDialectWords() => Assert.Empty(Find(
        Repository.Files("").Where(static file => file.EndsWith(".md", StringComparison.Ordinal)),
        static line => [line]));

    [Fact]
    public void StringLiterals_HaveNoDialectWords() => Assert.Empty(Find(Sources(".cs"), static line =>
        line.TrimStart().StartsWith("//", StringComparison.Ordinal) ? []
            : Literal().Matches(line).Select(static literal => literal.Value)));

    [Fact]
    public void Comments_HaveNoDialectWords() => Assert.Empty(Find(Sources(".cs"), static line =>
        Comment().IsMatch(line) ? [line] : []));

    [Fact]
    public void DashboardMarkup_HasNoDialectWords() => Assert.Empty(Find(Sources(".razor"), static line =>
        Comment().IsMatch(line) ? [] : [line]));

    private static IEnumerable<string> Sources(string extension) =>
        Products.SelectMany(Repository.Files).Where(file => Path.GetExtension(file) == extension);

    private static IEnumerable<string> Find(IEnumerable<string> files, Func<string, IEnumerable<string>> textsOf) =>
        from file in files
        from line in File.ReadLines(file).Index()
        where Dialect().IsMatch(line.Item) && textsOf(line.Item).Any(Dialect().IsMatch)
        select $"{Path.GetRelativePath(Repository.Root, file)}:{line.Index + 1}";

    // A word in quotation marks or in the braces of an interpolated string is a name.
    [GeneratedRegex(@"(?<![\w'`{.\-/])(anew|mend(s|ed|ing)?|unwell|whoever|in vain|(no|some|every|any)body|under way"
        + @"|shall|this product|good-bye|any more|is well(?!-)|tells|told(?= )|hears|heard(?= ))(?![\w'`}])",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Dialect();

    [GeneratedRegex("\"[^\"]*\"", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Literal();

    [GeneratedRegex(@"^\s*(//|@\*)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Comment();
}
