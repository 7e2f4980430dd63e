using System.Reflection;

namespace Ha.Lab.Clusters;

/// <summary>Where the published programs of this project are.</summary>
public static class Programs
{
    /// <summary>Top folder of the repository.</summary>
    public static string RepositoryRoot { get; } = FindRoot(AppContext.BaseDirectory);

    /// <summary>Each program with its folder; a node shows the folder as <c>/run/lab/NAME</c>.</summary>
    /// <exception cref="DirectoryNotFoundException">It has not been published yet.</exception>
    public static IReadOnlyDictionary<string, string> Published => AllPublished.Value;

    // Looked for when they are wanted: who installs the package runs none of them.
    private static Lazy<IReadOnlyDictionary<string, string>> AllPublished { get; } =
        new(static () => new SortedDictionary<string, string>
        {
            // The precompiled ha-api and ha-web are those of the package, and expect the runtime here.
            ["dotnet"] = Command.DotnetRoot,
            ["ha-agent"] = Folder("ha-agent", "Ha.Agent"),
            ["ha-api"] = Folder("ha-api", "Ha.Api"),
            ["ha-web"] = Folder("ha-web", "Ha.Web"),
            ["ha-witness"] = Folder("ha-witness", "Ha.Witness"),
            ["warm-up"] = Folder("warm-up", "Ha.Simulation"),
        });

    /// <summary>
    /// The folder of a program that was compiled ahead of time, if <c>HA_LAB_NATIVE</c> lists it; otherwise null
    /// (docs/internals/testing.md).
    /// </summary>
    public static string? Native(string name) =>
        (Environment.GetEnvironmentVariable("HA_LAB_NATIVE") ?? "").Split(' ').Contains(name)
            ? Path.Combine(RepositoryRoot, "artifacts", "programs", name) : null;

    /// <summary>Rejects a file that only a script builds, if it is missing or older than the product's code.</summary>
    /// <param name="file">Its path below <c>artifacts</c>; the name can have wildcards.</param>
    /// <param name="command">The command that builds it.</param>
    /// <param name="sources">The folders of that code.</param>
    /// <returns>Its folder.</returns>
    public static string RequireCurrent(string file, string command, params string[] sources)
    {
        var folder = new FileInfo(Path.Combine(RepositoryRoot, "artifacts", file)).Directory!;
        var built = (folder.Exists ? folder.GetFiles(Path.GetFileName(file)) : []).FirstOrDefault()
            ?? throw new FileNotFoundException($"artifacts/{file} is missing; run {command}");
        var newer = sources.Select(static source => new DirectoryInfo(Path.Combine(RepositoryRoot, source)))
            .SelectMany(static source => source.EnumerateFiles("*", SearchOption.AllDirectories))
            .FirstOrDefault(source => source.LastWriteTimeUtc > built.LastWriteTimeUtc);
        return newer is null ? folder.FullName
            : throw new InvalidOperationException($"artifacts/{file} is older than {newer}; run {command}");
    }

    private static string Folder(string name, string project)
    {
        var build = typeof(Programs).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        var folder = Native(name)
            ?? Path.Combine(RepositoryRoot, "artifacts", "publish", project, build.ToLowerInvariant());
        return Directory.Exists(folder)
            ? folder
            : throw new DirectoryNotFoundException(
                $"{folder} is missing; run ./test.sh or ./run.sh to build it");
    }

    private static string FindRoot(string folder) =>
        File.Exists(Path.Combine(folder, "HaAppliance.sln"))
            ? folder
            : FindRoot(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(folder))
                ?? throw new DirectoryNotFoundException("HaAppliance.sln was not found in any parent directory"));
}
