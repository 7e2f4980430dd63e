using Ha.Core.Contracts;
using Ha.Core.Masking;
using Ha.Core.Primitives;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>The files of one HAProxy on one node, as exchanged between nodes.</summary>
/// <param name="Path">The main file, or a directory.</param>
/// <param name="Hash">Covers the main files and all files they reference; null if unreadable.</param>
/// <param name="Text">The content, which is masked only after the comparison.</param>
internal sealed record FilesOfNode(string Node, string Resource, string Path, string? Hash, ConfigurationText Text)
{
    /// <summary>How they differ from what is loaded.</summary>
    public ImmutableArray<HaproxyDifference> Unread { get; init; } = [];

    public static FilesOfNode Of(HaproxyTexts texts)
    {
        var (configuration, text) = (texts.Configuration, ConfigurationText.Of(texts.OnDisk));
        var files = new FilesOfNode(texts.Node, texts.Resource, configuration.Path, configuration.Hash, text);
        if (configuration.IsLoaded != false) return files;
        var difference = new HaproxyDifference { Resource = files.Resource, Node = files.Node, Path = files.Path };
        return files with
        {
            Unread = texts.Loaded is { } loaded ? Compare(ConfigurationText.Of(loaded), text, difference)
                : [difference with
                {
                    Remark = text.Problem ?? "The configuration that HAProxy has loaded is unknown, because the files "
                        + "changed before ha-agent read them. Reload HAProxy to load the current files.",
                }],
        };
    }

    public ImmutableArray<HaproxyDifference> ComparedWith(FilesOfNode other) => Hash is not null && Hash == other.Hash
        ? []
        : Compare(other.Text, Text, new HaproxyDifference
        {
            Resource = Resource, Node = Node, Path = Path, ComparedWith = other.Node,
        });

    /// <summary>Compares two states that are already known to differ.</summary>
    public static ImmutableArray<HaproxyDifference> Compare(
        ConfigurationText before, ConfigurationText after, HaproxyDifference difference)
    {
        if ((before.Problem ?? after.Problem) is { } problem) return [difference with { Remark = problem }];
        var all = after.Files.Concat(before.Files).DistinctBy(NameOf).Select(file => difference with
        {
            Path = file.Path,
            Lines = HaproxyLines.Mask(LineDifference.Of(LinesOf(before, file), LinesOf(after, file))),
        }).Where(static other => !other.Lines.IsEmpty).ToImmutableArray();
        return !all.IsEmpty ? all
            : [difference with
            {
                Remark = "All lines are identical. The difference is in a referenced file, such as a certificate, "
                    + "map or list.",
            }];
    }

    private static ImmutableArray<string> LinesOf(ConfigurationText text, ConfigurationFile like) =>
        text.Files.FirstOrDefault(file => NameOf(file) == NameOf(like))?.Lines ?? [];

    // Nodes may have it in different directories.
    private static string NameOf(ConfigurationFile file) => System.IO.Path.GetFileName(file.Path);
}
