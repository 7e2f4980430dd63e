using Ha.Agent.Linux.Hosting;
using Ha.Agent.ManagedFiles.Rollouts;

namespace Ha.Agent.Administration.Backups;

/// <summary>Maps the names in a backup, which are the default paths, to the paths of one host.</summary>
/// <param name="Paths">The agent's directories on that host.</param>
/// <param name="Root">Where all other paths begin.</param>
internal sealed record BackupLayout(AgentPaths Paths, string Root = "/")
{
    /// <summary>Holds the files of the node that wrote the backup.</summary>
    public const string Files = "files";

    /// <summary>Holds a directory for each other node, with the files that differ between nodes.</summary>
    public const string Nodes = "nodes";

    public const string Config = Files + AgentPaths.DefaultConfigDirectory;
    public const string State = Files + AgentPaths.DefaultStateDirectory;
    public const string FileStore = State + "/" + StoreDisk.Folder;
    public const string Settings = Files + "/etc/ha-appliance";
    public const string Api = Files + "/var/lib/ha-api";
    public const string Web = Files + "/var/lib/ha-web";
    public const string HaCf = Config + "/ha.cf";
    public const string AuthKeys = Config + "/authkeys";
    public const string WebSettings = Settings + "/ha-web.env";

    /// <summary>
    /// The directories that a restore replaces as a whole. The API's comes before the agent's: its databases refer to
    /// journal positions, so the saved journal must not be older than they are.
    /// </summary>
    public static readonly string[] OwnDirectories = [Settings, Api, Web, State];

    /// <summary>The operator's settings for ha-api and ha-web.</summary>
    public static readonly string[] ServiceDefaults = [Files + "/etc/default/ha-api", Files + "/etc/default/ha-web"];

    public static readonly string[] EnvironmentFiles = [Settings + "/ha-api.env", WebSettings, .. ServiceDefaults];

    /// <summary>The audit log, with and without the package's state directory for ha-api.</summary>
    public static readonly string[] AuditLogs = [Api + "/api/audit.db", State + "/api/audit.db"];

    public static readonly string[] NodeFiles = [HaCf, .. ServiceDefaults, .. AuditLogs];

    /// <summary>
    /// The names of the directories that the agent fills from the file store. A backup omits them and a restore empties
    /// them, because HAProxy would load a file that the restored version lacks.
    /// </summary>
    public IReadOnlyList<string> Generated { get; init; } = [];

    public static bool IsIn(string name, string directory) =>
        name == directory || name.StartsWith(directory + "/", StringComparison.Ordinal);

    public static string NameOf(string path) => Files + Path.GetFullPath(path).TrimEnd('/');

    /// <summary>The path on this host for a name below <see cref="Files"/>.</summary>
    public string HostPath(string name) =>
        IsIn(name, Config) ? Path.GetFullPath(Paths.ConfigDirectory + name[Config.Length..])
        : IsIn(name, State) ? Path.GetFullPath(Paths.StateDirectory + name[State.Length..])
        : Root.TrimEnd('/') + name[Files.Length..];
}
