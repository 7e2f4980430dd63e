namespace Ha.Api.Tests;

/// <summary>A page of the manual that is generated from the code.</summary>
internal static class GeneratedPage
{
    private const string UpdateVariable = "HA_UPDATE_GOLDEN";

    /// <summary>Fails if the page in docs/ is stale, or rewrites it if HA_UPDATE_GOLDEN is 1.</summary>
    public static void AssertCurrent(string name, string content)
    {
        var path = Path.Combine(FindRepository(), "docs/reference", name);
        var expected = $"{content}\n<!-- Generated. Update: ./test.sh golden -->\n";
        if (Environment.GetEnvironmentVariable(UpdateVariable) == "1") File.WriteAllText(path, expected);

        Assert.True(File.Exists(path) && File.ReadAllText(path) == expected,
            $"docs/reference/{name} is stale. Run ./test.sh golden and review the difference.");
    }

    public static string FindRepository()
    {
        var directory = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(directory, "HaAppliance.sln")))
        {
            directory = Path.GetDirectoryName(directory)
                ?? throw new DirectoryNotFoundException("HaAppliance.sln is not in a parent directory of the tests.");
        }
        return directory;
    }
}
