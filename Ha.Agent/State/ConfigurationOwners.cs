using Ha.Agent.Interop;

namespace Ha.Agent.State;

/// <summary>
/// Who can change what the bootstrap files say. They name programs that run as root, and the key that the nodes trust.
/// </summary>
internal static class ConfigurationOwners
{
    private const string Keys = "authkeys";
    private static readonly ImmutableArray<string> Names = ["ha.cf", "haresources", Keys, "hooks.d"];

    /// <summary>
    /// An error where everybody can, or where the keys belong to a user; a warning where somebody can. Each with the
    /// command that fixes it. The mode of the keys has a rule of its own.
    /// </summary>
    public static ImmutableArray<ConfigurationFinding> Findings(string directory) =>
    [
        .. Names.Select(name => (Name: name, Writer: ForeignWriter.On(Path.GetFullPath(Path.Combine(directory, name)))))
            .Where(static one =>
                one.Writer is { } writer && !(one.Name == Keys && writer.IsByMode && IsFile(writer.At)))
            .DistinctBy(static one => one.Writer!.At)
            .Select(static one => Finding(one.Writer!, one.Name == Keys)),
    ];

    /// <summary>
    /// The same of the cluster configuration, which names programs too; null: only root can change it.
    /// </summary>
    /// <param name="document">Its file.</param>
    public static ConfigurationFinding? Of(string document) =>
        ForeignWriter.On(Path.GetFullPath(document)) is { } writer ? Finding(writer, isOfKeys: false) : null;

    private static ConfigurationFinding Finding(ForeignWriter writer, bool isOfKeys) => new(
        writer.IsAnybody || isOfKeys ? FindingSeverity.Error : FindingSeverity.Warning,
        writer.At, 0, "", $"{writer.Why}, but it controls commands that run as root", writer.Command);

    private static bool IsFile(string path) => FileKind.Of(path) == FileKind.Regular;
}
