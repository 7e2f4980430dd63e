using System.Reflection;
using System.Reflection.Metadata;

namespace Ha.Tests;

/// <summary>The structure that each project keeps. A namespace is a folder.</summary>
/// <param name="assembly">The project.</param>
/// <param name="root">Its root namespace, which may use every folder.</param>
public abstract class ArchitectureRules(Assembly assembly, string root)
{
    private const int MaxCollaborators = 8;

    /// <summary>The folders, as namespaces below the root. Each may use only those before it.</summary>
    protected abstract IReadOnlyList<string> Layers { get; }

    /// <summary>Types that every folder may use.</summary>
    protected virtual IReadOnlyList<string> SharedTypes => [];

    protected IEnumerable<(Type From, Type To)> References => TypeReferences.In(assembly)
        .Where(use => IsOwn(use.From) && IsOwn(use.To) && !SharedTypes.Contains(use.To.Name));

    private IEnumerable<Type> Types => assembly.GetTypes().Where(IsOwn);

    [Fact]
    public void EveryFolder_HasALayer() => Assert.Equal(
        Layers.Order(StringComparer.Ordinal), Types.Select(FolderOf).Except([""]).Order(StringComparer.Ordinal));

    [Fact]
    public void Folders_UseOnlyLowerLayers()
    {
        List<string> layers = [.. Layers, ""];

        var uses = References.ToLookup(use => layers.IndexOf(FolderOf(use.To)) > layers.IndexOf(FolderOf(use.From)));

        Assert.NotEmpty(uses[false]);
        Assert.True(!uses[true].Any(), "Move each type to the lowest folder that needs it:\n"
            + string.Join('\n', uses[true].Select(static use => $"{use.From} uses {use.To}")));
    }

    // Together with the order of the layers, this rules out a cycle between two top-level folders.
    [Fact]
    public void LayersOfATopLevelFolder_AreAdjacent()
    {
        var folders = Layers.Select(static layer => layer.Split('.')[0]).ToList();

        Assert.Equal(folders.Distinct(), folders.Where((folder, at) => at == 0 || folder != folders[at - 1]));
    }

    [Fact]
    public void Project_ReferencesNoOtherProgram() => Assert.DoesNotContain(
        assembly.GetReferencedAssemblies(), static other => other.Name is "ha-agent" or "ha-api" or "ha-web");

    // The scripts rebuild a program when it or a referenced project changes, and would miss a linked file.
    [Fact]
    public void Project_CompilesNoFileOfAnotherProject()
    {
        using var symbols = MetadataReaderProvider.FromPortablePdbStream(
            File.OpenRead(Path.ChangeExtension(assembly.Location, ".pdb")));
        var reader = symbols.GetMetadataReader();
        var files = reader.Documents
            .Select(file => Path.GetFullPath(reader.GetString(reader.GetDocument(file).Name))).ToList();

        Assert.NotEmpty(files);
        Assert.DoesNotContain(files, file => !file.Replace('/', '.').Contains($".{root}.", StringComparison.Ordinal));
    }

    [Fact]
    public void OnlyTheAgent_ReferencesTheEngine() => Assert.Equal(
        root == "Ha.Agent", assembly.GetReferencedAssemblies().Any(static other => other.Name == "Ha.Core.Engine"));

    [Fact]
    public void Constructors_TakeAtMostEightCollaborators()
    {
        // Records are data.
        var wide = Types.Where(static type => type.IsClass && type.GetMethod("<Clone>$") is null
            && type.GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .Any(static constructor => constructor.GetParameters().Length > MaxCollaborators));

        Assert.Empty(wide);
    }

    private bool IsOwn(Type type) => $"{type.Namespace}.".StartsWith($"{root}.", StringComparison.Ordinal);

    protected string FolderOf(Type type) => type.Namespace![root.Length..].TrimStart('.') is var path
        && Layers.Where(layer => $"{path}.".StartsWith($"{layer}.", StringComparison.Ordinal))
            .MaxBy(static layer => layer.Length) is { } listed ? listed : path;
}
