using Ha.Core.Configuration.Reading;

namespace Ha.Core.Compatibility.Keepalived;

/// <summary>
/// A cluster configuration made from the keepalived.conf of each node, with a report on every line
/// (docs/getting-started/migrating-from-keepalived.md). No input makes it throw.
/// </summary>
/// <param name="Nodes">All nodes of the cluster, also those whose file is not added.</param>
public sealed record KeepalivedImport(ImmutableArray<string> Nodes, ConfigurationDocument Document)
{
    private const int MaxBlocks = 2000;
    private const int MaxOwnerWarnings = 10;

    public ImmutableArray<ImportLine> Lines { get; private init; } = [];

    public ImmutableArray<ImportWarning> Warnings { get; private init; } = [];

    public KeepalivedMail? Mail { get; private init; }

    /// <summary>The timers that the last node's file calls for; null if it has no instance.</summary>
    public MigrationTimers? Timers { get; private init; }

    /// <summary>Why the bridge cannot stand in for the last node's keepalived; null if it can.</summary>
    public string? BridgeObstacle { get; private init; }

    /// <summary>Empty until the configuration has the priorities of both nodes of a pair.</summary>
    public ImmutableArray<OwnerDifference> OwnerDifferences { get; private init; } = [];

    public bool HasErrors => Warnings.Any(static warning => warning.Kind == ImportWarningKind.Error);

    private ImmutableDictionary<(string Group, string Node), PriorityRules> Rules { get; init; } = [];

    /// <summary>Begins with an empty configuration. Like VRRP, it lets any remaining node serve.</summary>
    public static KeepalivedImport For(ImmutableArray<string> nodes) => new(nodes, new()
    {
        Options = new() { NoQuorumPolicy = NoQuorumPolicy.Ignore },
        ResourceDefaults = new() { MigrationThreshold = 3, FailureTimeout = TimeSpan.FromMinutes(5) },
    });

    /// <summary>Imports the files in the order of the nodes. A node without a file gets the first one.</summary>
    public static KeepalivedImport Of(
        ImmutableArray<string> nodes, IReadOnlyList<KeepalivedFile> files,
        Func<KeepalivedFile, KeepalivedHost> hostOf)
    {
        var import = For(nodes);
        foreach (var (node, file) in nodes.Zip(files)) import = import.Add(node, file, hostOf(file));
        foreach (var node in nodes.Skip(import.HasErrors ? nodes.Length : files.Count))
        {
            var unstated = FindUnstated(nodes, node, files[0], hostOf(files[0]));
            var assumed = import.Add(node, files[0], hostOf(files[0]), unstated);
            if (unstated.Count == 0)
            {
                import = assumed with
                {
                    Lines = [.. assumed.Lines.Distinct()], Warnings = [.. assumed.Warnings.Distinct()],
                };
                continue;
            }

            var note = new ImportWarning(files[0].Path, 0, ImportWarningKind.Approximated,
                $"{node} is assumed to have the same file, with a priority 1 below a MASTER or 1 above a BACKUP. "
                + "Give its file with another --keepalived to compare the real priorities and weights");
            var weights =
                assumed.Warnings.Where(static warning => warning.Kind == ImportWarningKind.WeightNeverCrosses);
            import = import with { Document = assumed.Document, Warnings = [.. import.Warnings, note, .. weights] };
        }

        return import;
    }

    public KeepalivedImport Add(string node, KeepalivedFile file, KeepalivedHost host) =>
        Add(node, file, host, assumed: []);

    // Guesses the difference for each instance in which a node gets the first node's priority, from the same line.
    private static Dictionary<string, int> FindUnstated(
        ImmutableArray<string> nodes, string node, KeepalivedFile file, KeepalivedHost host)
    {
        return InstancesOf(nodes[0]).IntersectBy(InstancesOf(node).Select(KeyOf), KeyOf)
            .DistinctBy(static first => first.Name)
            .ToDictionary(static first => first.Name, static first => first.IsMaster || first.Priority >= 254 ? -1 : 1);

        static (string, int, int?) KeyOf(InstanceImport instance) =>
            (instance.Name, instance.Priority, instance.Block.All("priority").LastOrDefault()?.Line);

        List<InstanceImport> InstancesOf(string name)
        {
            var report = new ImportReport();
            var root = new Parser(report).Parse(file, name.Split('.')[0], host);
            return IsTooLarge(root) ? [] : new NodeImport(name, root, host, report).Instances;
        }
    }

    private static bool IsTooLarge(Statement root) =>
        root.Children.Count(static line => line.Children.Count > 0) > MaxBlocks;

    private static string? FindBridgeObstacle(NodeImport import, ConfigurationDocument own) =>
        import.Instances.Count == 0 ? "the file has no vrrp_instance"
        : import.Instances.Exists(static instance => instance.Peers.Length > 1)
            ? "an instance has several unicast peers"
        : own.Vrrp?.Instances.Length != import.Instances.Count
            ? "an instance lacks its interface, virtual_router_id or virtual_ipaddress" : null;

    private KeepalivedImport Add(string node, KeepalivedFile file, KeepalivedHost host, Dictionary<string, int> assumed)
    {
        var report = new ImportReport();
        var root = new Parser(report).Parse(file, node.Split('.')[0], host);
        if (IsTooLarge(root))
            root.Warn(ImportWarningKind.Error, $"the configuration has more than {MaxBlocks} blocks");
        else if (root.All("vrrp_instance", "virtual_server").Count == 0)
            root.Warn(ImportWarningKind.Error, "the file has neither a vrrp_instance nor a virtual_server");
        if (this with { Warnings = report.Warnings } is { HasErrors: true })
            return this with { Warnings = [.. Warnings, .. report.Warnings] };

        var import = new NodeImport(node, root, host, report);
        var (own, mail, timers) = (import.ToDocument(assumed), import.ReadMail(), import.ReadTimers());
        if (own is { Groups.IsEmpty: true, VirtualServers.IsEmpty: true }
            || own.Resources.Length > DocumentShapes.MaxResources)
            root.Warn(
                ImportWarningKind.Error, $"the file must have 1 to {DocumentShapes.MaxResources} valid addresses");
        var (merged, rules) = (Document, Rules);
        if (own.Resources.Length <= DocumentShapes.MaxResources)
        {
            var merge = new NodeMerge(Document, node, Nodes, text => root.Warn(ImportWarningKind.NodesDiffer, text));
            merged = merge.Add(own);
            foreach (var (group, its) in import.Rules) rules = rules.SetItem((merge.IdOf(group), node), its);
        }

        var owners = Nodes.Length == 2 && assumed.Count == 0 ? OwnerComparison.Of(merged, rules) : [];
        foreach (var difference in owners.Take(MaxOwnerWarnings))
            root.Warn(ImportWarningKind.OwnerDiffers, difference.Describe());
        if (owners.Length > MaxOwnerWarnings)
            root.Warn(ImportWarningKind.OwnerDiffers, "the owner differs in further combinations of failed checks");
        var lines = report.Lines(root).Distinct().GroupBy(static line => line.File)
            .SelectMany(static same => same.OrderBy(static line => line.Line)).ToList();
        var weights = WeightAdvice.Find(merged, Nodes.Length)
            .Select(text => new ImportWarning(file.Path, 0, ImportWarningKind.WeightNeverCrosses, text));
        return this with
        {
            Document = merged, Lines = [.. Lines, .. lines], Mail = Mail ?? mail, Timers = timers,
            BridgeObstacle = FindBridgeObstacle(import, own), Rules = rules, OwnerDifferences = owners,
            Warnings = [.. Warnings, .. report.Warnings, .. weights],
        };
    }
}
