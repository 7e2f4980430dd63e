using System.Text.RegularExpressions;

namespace Ha.Core.Tests;

/// <summary>What comments and documents point to is there.</summary>
public sealed partial class CitationTests
{
    private static readonly string[] ReadableKinds = [".cs", ".razor", ".md", ".sh", ".csproj", ".props", ".targets"];

    [Fact]
    public void EveryDocumentThatIsCited_Exists()
    {
        var documents = Files().Where(static file => file.EndsWith(".md", StringComparison.Ordinal))
            .Select(Path.GetFileName).ToHashSet(StringComparer.Ordinal);
        var missing = new List<string>();
        foreach (var file in Files())
        {
            foreach (Match citation in Document().Matches(File.ReadAllText(file)))
            {
                var name = citation.Value;
                // Absolute: where the package puts it.
                var exists = name.Contains('/', StringComparison.Ordinal) && !name.StartsWith('/')
                    ? File.Exists(Path.Combine(Repository.Root, name))
                        || File.Exists(Path.Combine(Path.GetDirectoryName(file)!, name))
                    : documents.Contains(Path.GetFileName(name));
                if (!exists) missing.Add($"{Path.GetRelativePath(Repository.Root, file)}: {name}");
            }
        }

        Assert.Empty(missing);
    }

    [Fact]
    public void EveryLinkOfADocument_LeadsToAFileAndAHeading()
    {
        var broken = new List<string>();
        foreach (var file in Files().Where(static file => file.EndsWith(".md", StringComparison.Ordinal)))
        {
            foreach (Match link in Link().Matches(File.ReadAllText(file)))
            {
                var (path, heading) = (link.Groups["path"].Value, link.Groups["heading"].Value);
                if (path.Contains(':', StringComparison.Ordinal)) continue;
                var target = path.Length == 0 ? file : Path.Combine(Path.GetDirectoryName(file)!, path);
                if (!Path.Exists(target) || (heading.Length > 0 && !Headings(target).Contains(heading)))
                    broken.Add($"{Path.GetRelativePath(Repository.Root, file)}: {link.Value}");
            }
        }

        Assert.Empty(broken);
    }

    private static IEnumerable<string> Files() => Repository.Files("")
        .Where(static file => ReadableKinds.Contains(Path.GetExtension(file)));

    // As web pages name the headings of a document.
    private static IEnumerable<string> Headings(string document) => File.ReadAllLines(document)
        .Where(static line => line.StartsWith('#'))
        .Select(static line => NotInAName().Replace(line.TrimStart('#').Trim().ToLowerInvariant(), "")
            .Replace(' ', '-'));

    [GeneratedRegex(@"(?<![\w./$-])[\w./-]*\w\.md\b", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Document();

    [GeneratedRegex(@"\]\((?<path>[^)#\s]*)(#(?<heading>[^)\s]+))?\)",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Link();

    [GeneratedRegex(@"[^\w\- ]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex NotInAName();
}
