using Ha.Core.Configuration;
using Ha.Core.Driver;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>The validated ha.cf, authkeys and haresources, which a node needs before its first packet.</summary>
public sealed record BootstrapConfiguration
{
    public required HaCf HaCf { get; init; }

    public required AuthenticationKeys Keys { get; init; }

    /// <summary>Groups of haresources, in the order of the file.</summary>
    public required ImmutableArray<ResourceGroup> Groups { get; init; }

    public string HaCfPath { get; init; } = "ha.cf";

    public string HaResourcesPath { get; init; } = "haresources";

    /// <summary>Warnings, by file and line.</summary>
    public required ImmutableArray<ConfigurationFinding> Findings { get; init; }

    /// <summary>Reads all three files and reports all their errors at once. Never throws.</summary>
    /// <param name="findings">Sorted by file in parameter order, then by line; file-level findings first.</param>
    /// <returns>The configuration; null when there is an error.</returns>
    public static BootstrapConfiguration? Parse(
        ConfigurationFile haCf, ConfigurationFile authKeys, ConfigurationFile haResources,
        string localNode, HostFacts host, out ImmutableArray<ConfigurationFinding> findings)
    {
        var ofHaCf = new List<ConfigurationFinding>();
        var ofAuthKeys = new List<ConfigurationFinding>();
        var ofHaResources = new List<ConfigurationFinding>();
        ImmutableArray<string> nodes = [];
        var cf = IsRead(haCf, "it must list the nodes and their heartbeat links", ofHaCf)
            ? HaCfParser.Parse(haCf.Path, haCf.Text!, localNode, host, ofHaCf, out nodes) : null;
        var keys = IsRead(authKeys, "it must contain the cluster's shared key and have mode 0600", ofAuthKeys)
            ? AuthKeysParser.Parse(authKeys.Path, authKeys.Text!, authKeys.UnixMode, ofAuthKeys) : null;
        const string groupsPurpose = "it lists one resource group per line and may be empty";
        ImmutableArray<ResourceGroup> groups = IsRead(haResources, groupsPurpose, ofHaResources)
            ? HaResourcesParser.Parse(haResources.Path, haResources.Text!, nodes, host, ofHaResources) : [];

        findings = [.. InOrder(ofHaCf), .. InOrder(ofAuthKeys), .. InOrder(ofHaResources)];
        if (cf is null || keys is null || findings.Any(f => f.Severity == FindingSeverity.Error)) return null;
        return new BootstrapConfiguration
        {
            HaCf = cf, Keys = keys, Groups = groups, Findings = findings, HaCfPath = haCf.Path,
            HaResourcesPath = haResources.Path,
        };
    }

    /// <summary>Derives version 1.0 of the cluster configuration, for a cluster that has none yet.</summary>
    public ConfigurationDocument Import() => StonithDevices.AddTo(
        HaresourcesImport.Import(Groups, HaCf.Nodes, HaCf.AutoFailback), HaCf.Stonith, HaCf.Nodes);

    public EngineOptions ToEngineOptions(
        string localNode, Guid uuid, uint generation, ulong seed, EphemeralKey ephemeralKey) => new()
    {
        LocalNode = localNode.ToLowerInvariant(),
        Uuid = uuid,
        Generation = generation,
        Seed = seed,
        Nodes = HaCf.Nodes,
        Media = [.. HaCf.Media.Select(m => m.ToString())],
        Destinations = [.. HaCf.Media.Select(static medium => (medium as UnicastMedium)?.Peer)],
        Keys = Keys,
        EphemeralKey = ephemeralKey,
        Configuration = DocumentCompiler.Compile(Import(), HaCf.Nodes),
        Keepalive = HaCf.Keepalive,
        Deadtime = HaCf.Deadtime,
        HasWatchdog = HaCf.Watchdog is not null,
        Warntime = HaCf.Warntime,
        Initdead = HaCf.Initdead,
        Packets = HaCf.Packets,
        ClusterName = HaCf.ClusterName,
        Ping = new PingSettings
        {
            Nodes = [.. HaCf.PingNodes.Select(node => node.Name)],
            Deadping = HaCf.Deadping,
            MovesGroups = HaCf.MovesByConnectivity,
        },
        AutoFailback = HaCf.AutoFailback,
        Directives = CommonDirectives.Of(HaCf),
        Warnings = [.. Findings.Select(f => f.ToString())],
    };

    private static bool IsRead(ConfigurationFile file, string purpose, List<ConfigurationFinding> findings)
    {
        if (file.Text is not null) return true;
        findings.Add(new(FindingSeverity.Error, file.Path, 0, "", $"the file cannot be read: {file.Failure}",
            file.Advice.Length > 0 ? file.Advice : $"create it or make it readable ({purpose})"));
        return false;
    }

    // OrderBy is stable: findings of one line stay in the order in which they were made.
    private static IEnumerable<ConfigurationFinding> InOrder(List<ConfigurationFinding> findings) =>
        findings.OrderBy(f => f.Line);
}
