namespace Ha.Core.Contracts;

/// <summary>The result of one node's status query to a fence device.</summary>
/// <param name="By">The node that sent the query.</param>
/// <param name="Device">The device id.</param>
/// <param name="Target">The node that the device can fence.</param>
/// <param name="Answers">Whether the device reported the power state. If not, fencing will probably fail.</param>
/// <param name="Detail">The device's response or the error, in one line and without secrets.</param>
/// <param name="AskedAt">The time of the query, by the querying node's clock, UTC.</param>
public sealed record FenceDeviceState(
    string By, string Device, string Target, bool Answers, string Detail, DateTimeOffset AskedAt);

/// <summary>The fencing status: the state of each peer, device reachability and history.</summary>
/// <param name="Nodes">The fencing state of each peer, in the order of ha.cf.</param>
/// <param name="Devices">Each node's results for the devices that it would use.</param>
/// <param name="History">Recent device calls and manual confirmations known to this node, newest first.</param>
public sealed record FencingSnapshot(
    ImmutableArray<FenceTargetState> Nodes, ImmutableArray<FenceDeviceState> Devices,
    ImmutableArray<FenceRecord> History)
{
    /// <summary>The maximum number of history entries in a snapshot. The events contain all of them.</summary>
    public const int MaxHistory = 16;
}

/// <summary>The arbiter of a two-node cluster, as the local node sees it.</summary>
/// <param name="Holder">The node that holds the arbiter's grant; null if none or unknown.</param>
/// <param name="AnsweredAt">When the arbiter last responded; null if not since the agent started.</param>
/// <param name="Problem">Why the arbiter is not responding; null if it responds.</param>
public sealed record ArbiterSnapshot(string? Holder, DateTimeOffset? AnsweredAt, string? Problem)
{
    /// <summary>The host and port of the witness; null if the arbiter is etcd.</summary>
    public string? Witness { get; init; }

    /// <summary>The members to which the arbiter has not responded for a whole lease.</summary>
    public ImmutableArray<string> UnreachableFrom { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>Body of a request to fence a node.</summary>
/// <param name="Action">Whether to reboot the node or power it off.</param>
/// <param name="Reason">The reason, shown in events.</param>
public sealed record FenceRequest(FenceAction Action, string Reason);

/// <summary>Body of a request to start a node without the peers that it has not seen since boot.</summary>
/// <param name="Reason">The reason, shown in events.</param>
public sealed record StartAloneRequest(string Reason);

/// <summary>Body of an operator's confirmation that an unreachable node is off.</summary>
/// <param name="Generation">The node's last seen generation, as shown by GET /api/v1/nodes/{name}.</param>
/// <param name="Reason">How the operator verified it; shown in events.</param>
public sealed record OffConfirmation(uint Generation, string Reason);

/// <summary>Body of a request to test a fence device, which need not be in the configuration.</summary>
/// <param name="Agent">The name of an installed fence agent.</param>
/// <param name="Plugs">The nodes to query, each mapped to its plug.</param>
/// <param name="Parameters">The agent's parameters. *** represents the stored secret of the device with this id.
/// </param>
/// <param name="Id">The device id.</param>
public sealed record FenceDeviceTest(string Agent, IReadOnlyDictionary<string, string> Plugs,
    IReadOnlyDictionary<string, string>? Parameters = null, string? Id = null)
{
    /// <summary>The time limit of all queries of one test.</summary>
    public static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(90);
}
