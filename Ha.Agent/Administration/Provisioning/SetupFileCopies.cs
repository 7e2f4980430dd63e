using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>
/// Spare copies of the files that setup has written. No peer can supply them, because a node needs them to reach one.
/// They also belong to the operator, so only what a crash or a failing disk leaves is replaced.
/// </summary>
/// <param name="dashboardFiles">The files of the API and the dashboard.</param>
internal sealed class SetupFileCopies(AgentPaths paths, params string[] dashboardFiles)
{
    public const string DirectoryName = "setup-copies";

    private static readonly string[] Installed =
    [
        "/etc/ha-appliance/api-token", "/etc/ha-appliance/tls.pfx", "/etc/ha-appliance/ha-api.env",
        "/etc/ha-appliance/ha-web.env", "/var/lib/ha-web/tls.pfx", "/etc/ha-appliance/tls.crt",
    ];

    private readonly BlobStore blobs = new(Path.Join(paths.StateDirectory, DirectoryName, "blobs"));
    private readonly string index = Path.Join(paths.StateDirectory, DirectoryName, "index.json");
    private bool hasSaved;

    private enum Condition
    {
        /// <summary>Unchanged, edited, or without an intact copy.</summary>
        Kept,

        /// <summary>Whole lines are missing. That counts as an edit, unless the agent could not start.</summary>
        Shortened,

        Damaged,
    }

    /// <summary>Whether setup has put the resources into the cluster configuration, which must then exist.</summary>
    public bool NeedsConfiguration => TextOf("haresources") == ClusterTexts.HaResources;

    public static SetupFileCopies Of(AgentPaths paths) =>
        new(paths, paths with { Node = null } == AgentPaths.Default ? Installed : []);

    /// <summary>Updates the copies. The agent's own files are copied once, when it has just accepted them.</summary>
    public void Save()
    {
        var before = Read();
        var files = before.ToDictionary(static file => file.Path);
        string[] own = hasSaved ? [] : ["ha.cf", "authkeys", "nodeinfo", "haresources"];
        var isSetUp = TextOf("ha.cf")?.StartsWith(ClusterTexts.Mark, StringComparison.Ordinal) == true;
        if (!isSetUp && hasSaved) return;
        foreach (var path in own.Select(PathOf).Concat(dashboardFiles))
        {
            if (hasSaved && files.TryGetValue(path, out var kept) && Inspect(kept) == Condition.Damaged) continue;
            files.Remove(path);
            if (isSetUp && (path != PathOf("haresources") || NeedsConfiguration) && Copy(path) is { } file)
                files[path] = file;
        }

        // Earlier releases wrote no nodeinfo, without which a renamed host would not start.
        if (isSetUp && !hasSaved && !Path.Exists(PathOf("nodeinfo")))
        {
            var name = Encoding.Latin1.GetBytes(
                ClusterTexts.NodeInfo(BootstrapFiles.LocalNode(paths.ConfigDirectory, paths.Node).Name));
            files[PathOf("nodeinfo")] =
                new() { Path = PathOf("nodeinfo"), Hash = blobs.Add(name), Size = name.Length, Mode = "0644" };
        }

        blobs.Flush();
        if (!files.Values.ToHashSet().SetEquals(before))
        {
            DurableFile.Replace(index, PrivateFile.Mode, stream => JsonSerializer.Serialize(
                stream, new(DirectoryName, new(), [.. files.Values]), RolloutJson.Default.FileSetContent));
        }

        blobs.Prune(files.Values.Select(static file => file.Hash).ToHashSet());
        hasSaved = true;
    }

    /// <summary>Restores the damaged files, and keeps each as <c>NAME.damaged</c>.</summary>
    /// <returns>A report for each file.</returns>
    public List<string> Repair()
    {
        // An operator has made the host unconfigured.
        if (!File.Exists(PathOf("ha.cf")) && !File.Exists(PathOf("authkeys"))) return [];
        var files = Read().ToLookup(Inspect);
        var reports = files[Condition.Damaged].Select(Restore).ToList();
        foreach (var file in files[Condition.Shortened].ExceptBy(dashboardFiles, static file => file.Path))
        {
            if (StartsAs(paths.Node)) break;
            if (file.Path != PathOf("nodeinfo")) reports.Add(Restore(file));
            else if (Encoding.Latin1.GetString(blobs.Read(file.Hash)).Split('\n')[0] is var name && StartsAs(name))
                reports.Add(Restore(file, $"The host has another name, so {file.Path} keeps this node's name {name}."));
        }

        return reports;
    }

    private bool StartsAs(string? node) => BootstrapFiles.Read(paths.ConfigDirectory, node).Configuration is not null;

    private string PathOf(string name) => Path.GetFullPath(Path.Join(paths.ConfigDirectory, name));

    private string? TextOf(string name) => FileErrors.OrDefault(() => File.ReadAllText(PathOf(name)));

    private ImmutableArray<ManagedFile> Read() => FileErrors.OrDefault(() => ForeignWriter.On(Path.GetFullPath(index))
        is null ? RolloutJson.Default.FileSetContent.ParseOrDefault(File.ReadAllBytes(index)) : null)?.Files ?? [];

    private ManagedFile? Copy(string path)
    {
        if (ReadRegular(path) is not var (content, status)) return null;
        // The store discards a damaged blob when it is read.
        FileErrors.Ignore(() => blobs.Read(BlobStore.HashOf(content)));
        return new()
        {
            Path = path, Hash = blobs.Add(content), Size = content.Length, Mode = FileModes.Text(FileModes.Of(status)),
            Owner = $"{status.Owner}:{status.Group}",
        };
    }

    // A link in ha-web's directory must not make root read for that service.
    private static (byte[] Content, FileStatus Status)? ReadRegular(string path)
    {
        if (FileStatus.Of(path, follow: false) is not { IsFile: true, Length: <= BootstrapFiles.MaxBytes } status)
            return null;
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        if (FileStatus.Of(file.DescriptorPath()) != status) return null;
        var content = new byte[status.Length];
        file.ReadExactly(content);
        return (content, status);
    }

    private Condition Inspect(ManagedFile file) => FileErrors.OrDefault(() =>
    {
        var original = blobs.Read(file.Hash);
        // Deleting nodeinfo is the way to use the host name.
        if (!Path.Exists(file.Path) && Directory.Exists(Path.GetDirectoryName(file.Path)))
            return file.Path == PathOf("nodeinfo") ? Condition.Shortened : Condition.Damaged;
        if (ReadRegular(file.Path) is not var (found, _) || found.AsSpan().StartsWith(original)) return Condition.Kept;
        var rest = found.AsSpan().TrimEnd((byte)0);
        if (!original.AsSpan().StartsWith(rest)) return Condition.Kept;
        // This is the last line that setup writes to the settings of the API and the dashboard.
        if (original.AsSpan(rest.Length).IndexOf("Kestrel__Certificates__Default__Path="u8) >= 0)
            return Condition.Damaged;
        var isText = !rest.IsEmpty && rest.Length == found.Length && !original.Contains((byte)0);
        return isText && (rest[^1] == '\n' || original[rest.Length] == '\n') ? Condition.Shortened : Condition.Damaged;
    });

    private string Restore(ManagedFile file) => Restore(
        file, $"{file.Path} was missing or damaged, so the agent has restored its last copy; check the disk (dmesg)");

    private string Restore(ManagedFile file, string report) => FileErrors.Catch(() =>
    {
        if (ReadRegular(file.Path) is var (found, _))
            DurableFile.Replace($"{file.Path}.damaged", PrivateFile.Mode, stream => stream.Write(found));
        new DiskFiles(blobs).Write([new(file.Path, file)]);
    }) is { } error ? $"{file.Path} is missing or damaged, and cannot be restored: {error.Message}" : report;
}
