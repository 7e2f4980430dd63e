using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Controller;

/// <summary>Sends the messages of the lease to its voters: the other nodes, and the witness of a pair.</summary>
/// <remarks>A voter is a node's index in ha.cf. The witness follows the last node.</remarks>
internal sealed class LeaseChannel(
    EngineOptions options, EngineStep step, NodeTable nodes, RunningConfiguration running, MessageSender sender)
{
    private readonly ImmutableArray<uint> keys = [.. options.Nodes.Select(LeaseMessage.Digest)];
    private uint counter;

    public int Witness => keys.Length;

    /// <summary>The votes that a node needs beside its own. A pair has three voters, like three nodes.</summary>
    public int Needed => keys.Length / 2;

    public uint LocalKey => keys[nodes.LocalIndex];

    /// <summary>A restarted node is in another view.</summary>
    public ulong Context => ((ulong)LeaseMessage.Digest(running.Active.EarlyTakeover.Terms) << 32)
        | unchecked((uint)((nodes.ViewId.Epoch * MembershipView.MaxNodes) + (ulong)nodes.ViewId.Proposer));

    public ulong WitnessContext { get; set; }

    /// <summary>The timers of the kernel's gate; null while there is none.</summary>
    public LeaseTimes? Gate { get; set; }

    /// <summary>Whether the gate has the timers of the running configuration.</summary>
    public bool HasGate => Gate is not null && Gate == running.Active.EarlyTakeover.Lease;

    public uint KeyOf(Peer peer) => keys[peer.Index];

    public ulong NextSerial() => ((ulong)options.Generation << 32) | ++counter;

    public void Request(in LeaseMessage request, AskWitness witness)
    {
        if (nodes.AnyListens()) Send(request with { Context = Context }, to: null);
        if (running.Active.Protection != ProtectionMode.Arbiter || running.Safety.Witness is null) return;
        witness.Request = request with { Context = WitnessContext };
        step.Effects.Add(witness);
    }

    public void Send(in LeaseMessage message, Peer? to)
    {
        Span<byte> bytes = stackalloc byte[LeaseMessage.Length];
        message.Write(bytes);
        sender.Begin(MessageTypes.Lease);
        sender.Encoder.AddBinary(ClusterFields.Lease, bytes);
        sender.SendUnsequenced(to);
    }
}
