using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.State;

/// <summary>
/// Checks who can modify the bootstrap files, which name programs that run as root and contain the cluster key.
/// </summary>
internal static class ConfigurationOwners
{
    private const string Keys = "authkeys";
    private static readonly ImmutableArray<string> Names = ["ha.cf", "haresources", Keys, "hooks.d"];

    /// <summary>
    /// An error if any user can modify a file or a non-root user owns the keys; a warning if only some can. Each
    /// includes the command that fixes it. The key file's mode is checked separately.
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
    /// Checks the cluster configuration file, which names programs too; null if only root can modify it.
    /// </summary>
    public static ConfigurationFinding? Of(string document) =>
        ForeignWriter.On(Path.GetFullPath(document)) is { } writer ? Finding(writer, isOfKeys: false) : null;

    private static ConfigurationFinding Finding(ForeignWriter writer, bool isOfKeys) => new(
        writer.IsAnybody || isOfKeys ? FindingSeverity.Error : FindingSeverity.Warning,
        writer.At, 0, "", $"{writer.Why}, but it controls commands that run as root", writer.Command);

    private static bool IsFile(string path) => FileKind.Of(path) == FileKind.Regular;
}
