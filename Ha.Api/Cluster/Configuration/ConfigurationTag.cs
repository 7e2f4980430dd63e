using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Configuration;

/// <summary>
/// The ETag of a configuration. In a conflict one version has different content on different nodes, so the tag also
/// names the node. A hash of the content would confirm a guess of a masked value.
/// </summary>
/// <param name="Version">The version, <c>epoch.update</c>.</param>
/// <param name="Node">The node that stores this content; null if the version identifies it.</param>
internal sealed record ConfigurationTag(string Version, string? Node)
{
    /// <summary>The tag of a version that the snapshot's node stores.</summary>
    public static ConfigurationTag Of(string version, ClusterSnapshot? cluster) =>
        new(version, cluster is { HasConfigurationConflict: true } ? cluster.Node : null);

    /// <summary>Parses a tag without its quotes; null if it is malformed.</summary>
    public static ConfigurationTag? Parse(string text) => text.Split('@') switch
    {
        [var version] when ConfigurationVersion.TryParse(version, out _) => new(version, null),
        [var version, { Length: > 0 } node] when ConfigurationVersion.TryParse(version, out _) =>
            new(version, Uri.UnescapeDataString(node)),
        _ => null,
    };

    /// <summary>The tag without its quotes.</summary>
    public override string ToString() => Node is null ? Version : $"{Version}@{Uri.EscapeDataString(Node)}";
}
