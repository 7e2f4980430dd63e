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

    private static string Folder(string name, string project)
    {
        var folder = Native(name) ?? Path.Combine(RepositoryRoot, "artifacts", "publish", project, "release");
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
