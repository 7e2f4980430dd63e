using System.Net;
using System.Net.Sockets;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Access.Networks;

/// <summary>A network that root has named. Its removal wins over every concurrent change.</summary>
/// <param name="Id">The network in CIDR notation.</param>
internal sealed record NetworkRecord(string Id, PermissionRecord Admission) : IMergeable<NetworkRecord>
{
    /// <summary>The most networks that may be admitted.</summary>
    public const int Limit = 100;

    /// <summary>The id of an address or network; null if the text is neither.</summary>
    /// <remarks>The parser also takes "10" and octal numbers, and clears host bits, which admits too much.</remarks>
    public static string? IdOf(string text)
    {
        var start = text.Split('/')[0];
        if (!IPAddress.TryParse(start, out var address) || address.IsIPv4MappedToIPv6
            || (address.AddressFamily == AddressFamily.InterNetwork ? $"{address}" != start : address.ScopeId != 0))
            return null;
        return IPNetwork.TryParse(start == text ? NetworkAdmission.OfHost(address) : text, out var network)
            && network.BaseAddress.Equals(address) ? $"{network}" : null;
    }

    public static NetworkRecord In(Replica<NetworkRecord> networks, string id) =>
        networks.Records.FirstOrDefault(network => network.Id == id) ?? new(id, PermissionRecord.Never);

    public NetworkRecord Set(bool isAdmitted, string node, long now) => this with
    {
        Admission = Admission.Set(
            isAdmitted, node, ChangeStamp.After(Admission.Revoked.Values.Append(Admission.GrantedAt).Max(), now)),
    };

    public NetworkRecord Merge(NetworkRecord other) => this with { Admission = Admission.Merge(other.Admission) };
}

/// <summary>The networks that root has named for the API and the dashboard.</summary>
internal sealed class NetworkStore : StoredReplica<NetworkRecord>
{
    public const string FileName = "networks.json";

    public NetworkStore(ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<NetworkStore> log)
        : base(PeerTopics.Networks, options.OwnFile(FileName), agent, clock, log)
    {
        // These stamps are older than every command, so the first cancels only the grant of an upgrade.
        if (options.IsNewCluster) ApplyToAllAddresses(PermissionRecord.Never with { AbsentAt = 1 });
        try
        {
            KeepAccessOfEarlierRelease(options.OwnFile("history.db"));
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            HeldUp(error.Message);
        }
    }

    public static IEnumerable<string> AdmittedIn(Replica<NetworkRecord> networks) =>
        networks.Records.Where(static network => network.Admission.IsHeld()).Select(static network => network.Id);

    protected override Replica<NetworkRecord> Resolve(Replica<NetworkRecord> merged) => merged;

    // Releases up to 0.4.0 admitted everyone. Their database is the evidence, so that no lost file admits anyone.
    private void KeepAccessOfEarlierRelease(string history)
    {
        if (!File.Exists(history)) return;
        using var database = new SqliteConnection(
            new SqliteConnectionStringBuilder(SqliteFile.ConnectionStringOf(history)) { Pooling = false }.ToString());
        database.Open();
        if (database.Number("PRAGMA application_id") == 0 && database.Number("PRAGMA schema_version") > 0
            && ApplyToAllAddresses(PermissionRecord.Never with { GrantedAt = 1 }))
            database.Execute(SqliteFile.SetApplicationId);
    }

    private bool ApplyToAllAddresses(PermissionRecord admission) =>
        Apply(new([new("0.0.0.0/0", admission), new("::/0", admission)], []));
}
