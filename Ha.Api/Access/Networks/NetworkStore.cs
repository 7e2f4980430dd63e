using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Networks;

/// <summary>A network that root has named. Its removal wins over every concurrent change.</summary>
/// <param name="Id">The network in CIDR notation.</param>
internal sealed record NetworkRecord(string Id, PermissionRecord Admission) : IMergeable<NetworkRecord>
{
    public NetworkRecord Merge(NetworkRecord other) => this with { Admission = Admission.Merge(other.Admission) };
}

/// <summary>The networks that root has named for the API and the dashboard.</summary>
internal sealed class NetworkStore : StoredReplica<NetworkRecord>
{
    public const string FileName = "networks.json";

    // Apart from the list, whose loss must not look like an upgrade and admit everyone.
    private const string MarkName = "networks.migrated";

    /// <summary>Must run before the databases are created, because they identify an upgraded installation.</summary>
    public NetworkStore(ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<NetworkStore> log)
        : base(PeerTopics.Networks, options.OwnFile(FileName), agent, clock, log)
    {
        if (File.Exists(options.OwnFile(MarkName))) return;
        // Releases up to 0.4.0 admitted everyone. This grant cancels no removal, whenever a node is upgraded.
        var granted = PermissionRecord.Never with { GrantedAt = 1 };
        var isUpgraded = Directory.Exists(options.OwnDirectory)
            && Directory.EnumerateFiles(options.OwnDirectory, "*.db").Any();
        if (isUpgraded && !Apply(new([new("0.0.0.0/0", granted), new("::/0", granted)], []))) return;
        OwnerOnly.WriteFile(options.OwnFile(MarkName), "Without this file, ha-api admits every network.\n"u8);
    }

    public static IEnumerable<string> AdmittedIn(Replica<NetworkRecord> networks) =>
        networks.Records.Where(static network => network.Admission.IsHeld()).Select(static network => network.Id);

    protected override Replica<NetworkRecord> Resolve(Replica<NetworkRecord> merged) => merged;
}
