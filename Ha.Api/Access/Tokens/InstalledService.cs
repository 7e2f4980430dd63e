namespace Ha.Api.Access.Tokens;

/// <summary>The settings that the package's unit gives to ha-api. A command in a shell does not inherit them.</summary>
internal sealed class InstalledService(string root = "/")
{
    public const string StateDirectory = "/var/lib/ha-api";
    public const string TokenFileVariable = "HA_API_TOKEN_FILE";
    private const string WrittenBySetup = "/etc/ha-appliance/ha-api.env";
    private const string WrittenByOperator = "/etc/default/ha-api";

    /// <summary>The state directory and token file that a token command means; null leaves the default.</summary>
    /// <param name="named">The state directory that the command names, if any.</param>
    public (string? StateDirectory, string? TokenFile) Resolve(string? named)
    {
        var isMeant = named is null
            ? Directory.Exists(Path.Join(root, StateDirectory)) || File.Exists(Path.Join(root, WrittenBySetup))
            : Path.TrimEndingDirectorySeparator(named) == StateDirectory;
        return isMeant
            ? (StateDirectory, TokenFileIn(WrittenBySetup, WrittenByOperator))
            : (named, TokenFileIn(WrittenByOperator));
    }

    // As in systemd, the last assignment wins.
    private string? TokenFileIn(params string[] files) => files.Select(file => Path.Join(root, file))
        .Where(File.Exists).SelectMany(File.ReadLines)
        .Select(static line => line.Split('=', 2, StringSplitOptions.TrimEntries))
        .LastOrDefault(static parts => parts is [TokenFileVariable, _])?[1].Trim('"', '\'');
}
