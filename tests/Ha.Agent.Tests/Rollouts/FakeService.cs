using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>A service's files in memory, with the behaviour that <see cref="ILocalFiles"/> promises.</summary>
internal sealed class FakeService(string node, Func<string, byte[]> read, Func<byte[], string> add) : ILocalFiles
{
    public const string Set = "lb";
    public const string Main = "/etc/lb/main.cfg", Other = "/etc/lb/other.cfg", Generated = "/etc/lb/generated.cfg";

    /// <summary>A line that loads, but makes a site worse.</summary>
    public const string Harmful = "harmful";

    private static readonly FileSetContent Empty = new(Set, new() { Resource = Set, Directories = ["/etc/lb"] }, []);

    private readonly Dictionary<string, string?> _undo = [];

    public ConcurrentDictionary<string, string> Files { get; } = new();

    public bool Serves { get; set; }

    public GeneratedLayout? Layout { get; set; }

    /// <summary>A line that fails validation.</summary>
    public string Invalid { get; set; } = "invalid";

    /// <summary>A line that is valid, but fails the reload.</summary>
    public string Unloadable { get; set; } = "unloadable";

    /// <summary>The files that a file's text refers to. Validation fails without them.</summary>
    public Func<string, IEnumerable<string>> Needs { get; set; } = static _ => [];

    /// <summary>Precedes each change of the files.</summary>
    public Action Changing { get; set; } = static () => { };

    public ManagedFile Store(string path, string text)
    {
        var content = Encoding.UTF8.GetBytes(text);
        return new()
        {
            Path = path, Hash = add(content), Size = content.Length, IsSecret = SecretFiles.IsSecret(path, content),
        };
    }

    public string TextOf(ManagedFile file) => Encoding.UTF8.GetString(read(file.Hash));

    public ImmutableArray<FileError> Validate(FileSetContent? previous, FileSetContent proposed) =>
        [.. Find(proposed, Invalid), .. proposed.Files.Select(TextOf).SelectMany(Needs)
            .Except(proposed.Files.Select(static file => file.Path)).Except(Files.Keys)
            .Select(path => new FileError { Node = node, Path = path, Message = "missing" })];

    public ImmutableArray<FileError> Foresee(FileSetDefinition definition, RehearsalPlan plan) => [];

    public ImmutableArray<FileError> Apply(FileSetContent? previous, FileSetContent target, RehearsalPlan? plan = null)
    {
        Changing();
        var before = previous?.Files ?? [];
        var changes = before.Except(target.Files).Where(static file => file.Origin != FileOrigin.User)
            .ToDictionary(static file => file.Path, static _ => (string?)null);
        foreach (var file in target.Files.Except(before)) changes[file.Path] = TextOf(file);
        _undo.Clear();
        foreach (var path in changes.Keys) _undo[path] = Files.GetValueOrDefault(path);
        Write(changes);
        var worse = plan is null ? [] : Find(target, Harmful);
        return [.. Find(target, Unloadable), .. worse.Select(static error => error with { IsRegression = true })];
    }

    public ImmutableArray<FileError> Restore(FileSetContent failed, FileSetContent? previous)
    {
        Changing();
        Write(_undo);
        _undo.Clear();
        return [];
    }

    public void Complete(FileSetContent installed) => _undo.Clear();

    public ImmutableArray<FileError> Recover() => [];

    public ImmutableArray<string> FindDrift(FileSetContent installed) =>
        [.. installed.Files.Where(file => !Files.TryGetValue(file.Path, out var text)
            || BlobStore.HashOf(Encoding.UTF8.GetBytes(text)) != file.Hash).Select(static file => file.Path)];

    public ImmutableArray<ManagedFile> FindDamage(FileSetContent installed, bool isStart = false) =>
        [.. installed.Files.Where(file => file.Size > 0 && Files.GetValueOrDefault(file.Path) == "\0")];

    public ImmutableArray<FileError> Rewrite(FileSetContent files, bool reloads)
    {
        Write(files.Files.ToDictionary(static file => file.Path, file => (string?)TextOf(file)));
        return [];
    }

    public ChangeRejection? CheckDefinition(FileSetDefinition definition) => null;

    public ChangeRejection? CheckPath(FileSetDefinition definition, string path) =>
        definition.Directories.Any(directory => RequestedSet.IsWithin(path, directory)) ? null
            : new() { Kind = ChangeRejectionKind.Invalid, Detail = "outside" };

    public ImportResult Import(FileSetDefinition definition, string path, bool withLoaded = true) =>
        Files.TryGetValue(path, out var text) ? new([Store(path, text)], CheckPath(definition, path))
            : new([], new() { Kind = ChangeRejectionKind.NotFound, Detail = "absent" });

    public ImmutableArray<FileSetContent> ImplicitSets() => [Empty];

    public ImmutableArray<string> Unmanaged(FileSetContent content) => [];

    public GeneratedLayout? LayoutOf(string resource) => Layout;

    public bool IsActive(FileSetDefinition definition) => Serves;

    private void Write(Dictionary<string, string?> changes)
    {
        foreach (var (path, text) in changes)
        {
            if (text is null) Files.TryRemove(path, out _);
            else Files[path] = text;
        }
    }

    private ImmutableArray<FileError> Find(FileSetContent content, string text) =>
        [.. content.Files.Where(file => TextOf(file).Split('\n', StringSplitOptions.TrimEntries).Contains(text))
            .Select(file => new FileError { Node = node, Path = file.Path, Line = 1, Message = text })];
}
