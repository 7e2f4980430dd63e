using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The set that a request refers to, and the lookups that reject the request when they fail.</summary>
internal sealed class RequestedSet
{
    private const int MaxNameLength = 64;
    private const int MaxPathLength = 1024;
    private const int MaxDefinitionLength = 4096;

    private readonly FileSets _sets;
    private readonly FileRequest _request;

    /// <param name="candidates">The sets to choose from; by default the committed ones.</param>
    /// <exception cref="RejectedException">The request names no set, or defines an invalid one.</exception>
    public RequestedSet(FileSets sets, FileRequest request, ImmutableArray<FileSetContent>? candidates = null)
    {
        (_sets, _request) = (sets, request);
        if (request.Path is { } path && (path is not ['/', ..] || path.Length > MaxPathLength))
            throw Invalid($"the path must be absolute and have at most {MaxPathLength} characters");
        Content = request is { Action: FileAction.Add, Definition: { } definition } ? Define(definition)
            : Select(candidates ?? sets.All());
        Overview = sets.Overview[Content.Name];
    }

    public FileSetContent Content { get; }

    public SetOverview Overview { get; }

    public string Path => _request.Path ?? throw Invalid("the request needs the path of a file");

    /// <summary>The node whose disk is read.</summary>
    public string Node => _request.Node is not { } node ? _sets.Node
        : _sets.Overview.Cluster.Nodes.Contains(node) ? node : throw NotFound($"there is no node {node}");

    /// <summary>The requested path, or else the drifted ones on <see cref="Node"/>.</summary>
    public ImmutableArray<string> DriftPaths => _request.Path is { } path ? [path]
        : Node == _sets.Node && Overview.Statuses.GetValueOrDefault(Node) is { IsSettled: true }
            ? _sets.Local.FindDrift(Content)
        : Overview.Statuses.GetValueOrDefault(Node)?.Drifted ?? [];

    public static RejectedException Invalid(string detail) => new(ChangeRejectionKind.Invalid, detail);

    public static RejectedException NotFound(string detail) => new(ChangeRejectionKind.NotFound, detail);

    /// <summary>Whether a path is a directory or lies below it.</summary>
    public static bool IsWithin(string path, string directory) =>
        (path + "/").StartsWith(directory.TrimEnd('/') + "/", StringComparison.Ordinal);

    public ManagedFile? Find(string path) => Content.Files.FirstOrDefault(file => file.Path == path);

    public RejectedException NotManaged() => NotFound($"{Path} is not in file set {Content.Name}; add it first");

    /// <summary>The files of a version; null selects the committed one.</summary>
    public FileSetContent At(long? version) => version is null ? Content
        : version == 0 ? Content with { Files = [] }
        // Choosing the other side of a conflict must not undo the changes that were merged, or made later.
        : IsOpenConflict(version) ? FileEdits.Apply(Content, Overview.Conflicts)
        : _sets.Store.FindContent(Overview.Head?.Find(version)?.Manifest) ?? throw NotFound(
            $"version {version} of file set {Content.Name} is not stored on this node; see 'ha-agent files history'");

    public bool IsOpenConflict(long? version) => version == Overview.Head?.Conflict && Overview.Conflicts.Count > 0;

    /// <summary>The retained versions that were live before one, newest first.</summary>
    public IEnumerable<long> VersionsBefore(long? version) => (Overview.Head?.History ?? [])
        .Where(static entry => entry.Kind != VersionKind.Superseded).Select(static entry => entry.Summary.Version)
        .Where(earlier => earlier < (version ?? Overview.Head!.Version));

    /// <summary>Rejects a path that users may not change in this set.</summary>
    public void CheckEditable(string path)
    {
        if (Find(path) is { Origin: not FileOrigin.User })
            throw Invalid($"{path} is generated; change its service or certificate instead");
        RejectedException.ThrowIf(_sets.Local.CheckPath(Content.Definition, path));
    }

    /// <summary>Reads files from a node's disk. A file that is secret in the set stays secret.</summary>
    public ImmutableArray<ManagedFile> ReadDisk(string node, ImmutableArray<string> paths, bool withLoaded = false)
    {
        var result = _sets.ReadDisk(node, Content.Definition, paths, withLoaded);
        RejectedException.ThrowIf(result.Rejection);
        var secrets = Content.Files.Where(static file => file.IsSecret).Select(static file => file.Path).ToHashSet();
        return [.. result.Files.Select(file => secrets.Contains(file.Path) ? file with { IsSecret = true } : file)];
    }

    private FileSetContent Select(ImmutableArray<FileSetContent> all)
    {
        if (_request.Set is { } name)
        {
            return all.FirstOrDefault(set => set.Name == name)
                ?? throw NotFound($"file set {name} does not exist; see 'ha-agent files list'");
        }

        var path = _request.Path;
        var matches = all.Where(set => set.Files.Any(file => path is null || file.Path == path)).ToList();
        if (matches.Count == 0)
        {
            matches = [.. all.Where(set => path is null || all.Length == 1
                || set.Definition.Directories.Any(directory => IsWithin(path, directory)))];
        }

        return matches switch
        {
            [var only] => only,
            [] => throw NotFound((path is null ? "there is no file set" : $"{path} belongs to no file set")
                + "; define one with 'ha-agent files add --set'"),
            _ => throw Invalid($"name the file set: {string.Join(" or ", matches.Select(static set => set.Name))}"),
        };
    }

    private FileSetContent Define(FileSetDefinition definition)
    {
        if ((_request.Set ?? definition.Resource) is not { Length: > 0 and <= MaxNameLength } name
            || !char.IsAsciiLetterOrDigit(name[0])
            || !name.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.'))
            throw Invalid($"a file set needs a name of up to {MaxNameLength} letters, digits, '-', '_' and '.'");
        if (_sets.Local.ImplicitSets().Any(set => set.Name == name))
            throw Invalid($"file set {name} belongs to HAProxy; omit the directories and commands");
        string?[] words = [.. definition.Directories, .. definition.Validate, .. definition.Reload];
        if (words.Any(static word => word is null) || words.Sum(static word => word!.Length + 1) > MaxDefinitionLength)
            throw Invalid($"the directories and commands must be texts of {MaxDefinitionLength} characters in all");
        RejectedException.ThrowIf(_sets.Local.CheckDefinition(definition));
        var files = _sets.Committed(name)?.Files ?? [];
        foreach (var file in files) RejectedException.ThrowIf(_sets.Local.CheckPath(definition, file.Path));
        return new FileSetContent(name, definition, files);
    }
}
