using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>What rollouts need to know about the cluster.</summary>
/// <param name="View">The id of the membership; null while this node is not a member.</param>
/// <param name="Coordinator">The member that leads rollouts.</param>
/// <param name="Members">The members with which files can be exchanged, including this node.</param>
internal sealed record ClusterConditions(
    string? View, string? Coordinator, ImmutableArray<string> Members, ImmutableArray<string> Nodes)
{
    private const string NotJoined =
        "this node has not joined the cluster; retry when 'ha-agent status' shows it online";

    /// <summary>The conditions before the first snapshot.</summary>
    public static ClusterConditions Unknown { get; } = new(null, null, [], []) { Obstacle = NotJoined };

    /// <summary>The reachable nodes without managed files.</summary>
    public ImmutableArray<string> Unsupported { get; init; } = [];

    /// <summary>Why no change may begin, with the remedy; null if one may.</summary>
    public string? Obstacle { get; init; }

    public bool Maintenance { get; init; }

    /// <summary>The active configuration; null while the members disagree about it.</summary>
    public ConfigurationDocument? Configuration { get; init; }

    /// <summary>Distinguishes diverged configurations with equal versions; empty without a configuration.</summary>
    public string ConfigurationHash { get; init; } = "";

    /// <summary>Whether a change of the configuration has yet to end, so that the cluster may still undo it.</summary>
    public bool IsReconfiguring { get; init; }

    /// <summary>The number of members, including those with which no files can be exchanged.</summary>
    public int ViewSize { get; init; }

    /// <summary>The members that hold a virtual IP, or during a conflict, whose configuration is in use.</summary>
    public ImmutableArray<string> Serving { get; init; } = [];

    /// <summary>The sets of the HAProxy resources.</summary>
    public ImmutableArray<string> ImplicitSets { get; init; } = [];

    public static ClusterConditions Of(ClusterSnapshot cluster, ConfigurationRecord? own, bool canEncrypt)
    {
        var active = !cluster.HasConfigurationConflict && own?.Version.ToString() == cluster.ConfigurationVersion
            ? own : null;
        var holders = cluster.Groups.Where(static group => group.Resources.Any(static one => one.Vip is not null))
            .SelectMany(static group => group.ActiveOn).Distinct();
        var view = cluster.View;
        var unsupported = view?.WithoutManagedFiles ?? [];
        var members = (view?.Members ?? []).Except(unsupported).Where(node => canEncrypt || node == cluster.Node);
        return new(view?.Id, view?.Coordinator, [.. members], [.. cluster.Nodes.Select(static node => node.Name)])
        {
            Unsupported = unsupported, Obstacle = FindObstacle(cluster, canEncrypt), Maintenance = cluster.Maintenance,
            Configuration = active?.Document, ConfigurationHash = active?.Hash ?? "",
            IsReconfiguring = cluster.Operations.Any(
                static operation => operation is { Kind: CommandKind.Configure, FinishedAt: null }),
            ViewSize = view?.Members.Length ?? 0,
            Serving = [.. cluster.HasConfigurationConflict ? members.Except(cluster.OverriddenNodes) : holders],
            ImplicitSets = [.. cluster.Groups.SelectMany(static group => group.Resources)
                .Where(static resource => resource.Type == "builtin:haproxy").Select(static resource => resource.Id)],
        };
    }

    /// <summary>Whether two snapshots give the same conditions. It is cheap enough for the heartbeat thread.</summary>
    public static bool AreSame(ClusterSnapshot one, ClusterSnapshot other) =>
        (one.View?.Id, one.View?.HasQuorum, one.View?.WithoutManagedFiles.Length)
            == (other.View?.Id, other.View?.HasQuorum, other.View?.WithoutManagedFiles.Length)
        && (one.Maintenance, one.ConfigurationVersion, one.HasConfigurationConflict)
            == (other.Maintenance, other.ConfigurationVersion, other.HasConfigurationConflict);

    /// <summary>Why no change may begin, with the remedy; null if one may.</summary>
    public static string? FindObstacle(ClusterSnapshot? cluster, bool canEncrypt) => cluster switch
    {
        null or { View: null } => NotJoined,
        { Nodes.Length: > 1 } when !canEncrypt => "files are never sent in clear text, and the active key in authkeys "
            + "uses crc, which cannot encrypt; run 'ha-agent key renew'",
        { View.WithoutManagedFiles: [var older, ..] } =>
            $"the software on {older} does not support managed files; upgrade {older}",
        { View.HasQuorum: false } => "this node's partition has no quorum; bring the other nodes online",
        { Maintenance: true } => "no service is changed in maintenance mode; run 'ha-agent maintenance off'",
        _ => null,
    };
}
