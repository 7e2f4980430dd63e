using System.Security.Cryptography;

namespace Ha.Web.Model;

public static class FilePlan
{
    public const string SetsPath = "api/v1/files";

    private const string Files = "items/files";

    public static string HashOf(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    public static string ContentUrl(string set, string path) =>
        Url.Of("api/v1/files/content", ("set", set), ("path", path));

    public static string DiffUrl(string set, long from, long to) =>
        Url.Of("api/v1/files/diff", ("set", set), ("from", from), ("to", to));

    public static string DriftUrl(string set, string node, string path) =>
        Url.Of("api/v1/files/diff", ("set", set), ("node", node), ("path", path));

    public static ChangeRequest Check(string set, string path, byte[] content) =>
        new(HttpMethod.Post, Url.Of("api/v1/files/check", ("set", set), ("path", path)), content);

    public static ChangePlan Save(string set, string path, byte[] content, string? hash) => new(
        $"Save {Path.GetFileName(path)}?", "Save and roll out", $"{Path.GetFileName(path)} was saved",
        new(HttpMethod.Put, ContentUrl(set, path), content) { IfMatch = hash })
    {
        HasForm = true, Evidence = new(SetsPath, Files, new { path, Hash = HashOf(content) }),
    };

    public static ChangePlan Add(string set, string path, string node, FileSetDefinition? definition = null) => new(
        $"Manage {path}?", "Manage", $"The cluster manages {path}",
        Post("files", new() { Set = set, Path = path, Node = node, Definition = definition }))
    {
        Effects = [$"Read it on {node}, and copy it to nodes that lack it.", "A differing copy stops the change."],
        Evidence = new(SetsPath, Files, new { path }),
    };

    public static ChangePlan Remove(string set, string path) => new(
        $"Stop managing {path}?", "Stop managing", $"{path} is no longer managed",
        new(HttpMethod.Delete, Url.Of(SetsPath, ("set", set), ("path", path))))
    {
        Effects = ["The file stays on each node's disk, but the cluster no longer keeps the copies identical."],
    };

    /// <summary>Null if the rollback would change nothing.</summary>
    /// <param name="differences">How the version differs from the current one, generated files included.</param>
    public static ChangePlan? RollBack(FileSet set, long version, ImmutableArray<FileDifference> differences) =>
        differences.RemoveAll(static file => file.Origin != FileOrigin.User) is { IsEmpty: false } restored
            ? Restore(set, version) with
            {
                Effects = ["Restore your own files as a new version. Services and certificates stay as they are."],
                Differences = restored,
            }
            : null;

    public static ChangePlan KeepWinner(FileSet set, FileSetVersion lost) => new(
        $"Keep version {set.Version} of {set.Name}?", "Keep", "The conflict is resolved",
        Post("files/overwrite", new() { Set = set.Name }))
    {
        Effects = ["The replaced change stays in the history.", "Files that were edited on disk are overwritten."],
        DifferencesUrl = DiffUrl(set.Name, lost.Version, set.Version),
    };

    public static ChangePlan SwitchTo(FileSet set, FileSetVersion lost) => Restore(set, lost.Version) with
    {
        Effects = ["Restore its files as a new version, with the certificates that only it has."],
        DifferencesUrl = DiffUrl(set.Name, set.Version, lost.Version),
    };

    public static ChangePlan Adopt(string set, string node, string path) => new(
        $"Adopt the edit from {node}?", "Adopt", $"The edit from {node} is live",
        Post("files/adopt", new() { Set = set, Node = node, Path = path }))
    {
        Effects = [$"Create a version with the file as it is on {node}, and install it on all nodes."],
        DifferencesUrl = DriftUrl(set, node, path),
    };

    public static ChangePlan Overwrite(string set, string node, string path) => new(
        $"Overwrite {Path.GetFileName(path)}?", "Overwrite", $"{Path.GetFileName(path)} was restored",
        Post("files/overwrite", new() { Set = set, Path = path }))
    {
        Effects = [$"Restore the managed content on all nodes. This discards the edit from {node}, shown below."],
        DifferencesUrl = DriftUrl(set, node, path),
        IsDestructive = true,
    };

    private static ChangePlan Restore(FileSet set, long version) => new(
        $"Roll back {set.Name} to version {version}?", "Roll back", $"Your files of version {version} are live",
        Post("files/rollback", new() { Set = set.Name, Version = version }));

    private static ChangeRequest Post(string route, FileChangeRequest body) =>
        new(HttpMethod.Post, $"api/v1/{route}", body);
}
