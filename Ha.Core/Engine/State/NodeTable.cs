using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace Ha.Core.Engine.State;

/// <summary>The nodes in the order of ha.cf, and the view that this node is in.</summary>
/// <remarks>This is the state of the membership component. The other components only read its properties.</remarks>
internal sealed class NodeTable
{
    private readonly EngineOptions options;

    public NodeTable(EngineOptions options)
    {
        this.options = options;
        LocalIndex = options.Nodes.IndexOf(options.LocalNode);
        if (LocalIndex < 0)
            throw new ArgumentException($"node {options.LocalNode} is not listed in ha.cf", nameof(options));
        if (options.Nodes.Length > MembershipView.MaxNodes)
            throw new ArgumentException(
                $"ha.cf lists {options.Nodes.Length} nodes; the maximum is {MembershipView.MaxNodes}", nameof(options));
        LocalNameUtf8 = Encoding.UTF8.GetBytes(options.LocalNode);
        LacksAddress = !options.MissingAddresses.IsEmpty;
        var seeds = new SplitMix64(options.Seed);
        Peers = [.. options.Nodes.Select((name, index) => (name, index)).Where(node => node.index != LocalIndex)
            .Select(node => new Peer(node.index, node.name, options.Media.Length,
                new SequenceTracker(options.Packets.MaxRetransmitDelay, seeds.Next()), options.Deadtime))];
    }

    public int LocalIndex { get; }

    public Member LocalMember => new(LocalIndex, options.Generation);

    public byte[] LocalNameUtf8 { get; }

    public bool IsPair => Peers.Length == 1;

    public string LocalName => options.LocalNode;

    public ImmutableArray<string> Names => options.Nodes;

    public ImmutableArray<Peer> Peers { get; }

    /// <summary>Null while this node is not a member.</summary>
    public MembershipView? View
    {
        get;
        set
        {
            Invariant.Holds(value is null || value.Contains(LocalMember));
            Invariant.Holds(value is null || value.Id > ViewId);
            field = value;
            HasBeenMember |= value is not null;
        }
    }

    /// <summary>The view, for code that runs only on members.</summary>
    public MembershipView AgreedView => Invariant.NotNull(View);

    public ViewId ViewId => View?.Id ?? ViewId.None;

    public bool IsCoordinator => View?.Coordinator == LocalIndex;

    /// <summary>Null on the coordinator, and outside a view.</summary>
    public NodeReport? CoordinatorReport => View is null ? null : Find(View.Coordinator)?.Report;

    /// <summary>Whether this generation has been in a view, which proves that communication works.</summary>
    public bool HasBeenMember { get; private set; }

    /// <summary>Whether this machine still lacks <see cref="EngineOptions.MissingAddresses"/>.</summary>
    public bool LacksAddress { get; set; }

    public bool IsLeaving { get; set; }

    /// <summary>As <see cref="NodeReport.KeepsResources"/>.</summary>
    public bool KeepsResources { get; set; }

    public MonotonicTime WaitingSince { get; set; }

    /// <summary>The end of initdead. Until then, a peer that has sent nothing does not count as unreachable.</summary>
    public MonotonicTime GraceEnd => LacksAddress ? MonotonicTime.Never
        : WaitingSince + (HasVrrpMaster && options.Deadtime < options.Initdead ? options.Deadtime : options.Initdead);

    /// <summary>Whether the VRRP bridge has found a master. The network then works, and needs no time to start.
    /// </summary>
    public bool HasVrrpMaster { get; set; }

    public static ulong Bit(int node) => 1UL << node;

    public string NameOf(int node) => options.Nodes[node];

    /// <summary>The peer at a place of ha.cf; null when that is this node, or there is none.</summary>
    public Peer? Find(int node)
    {
        foreach (var peer in Peers)
        {
            if (peer.Index == node) return peer;
        }

        return null;
    }

    public Peer? Find(ReadOnlySpan<byte> name)
    {
        foreach (var peer in Peers)
        {
            if (name.SequenceEqual(peer.NameUtf8)) return peer;
        }

        return null;
    }

    /// <summary>Whether any peer may receive and understand this node's reports.</summary>
    public bool AnyListens()
    {
        foreach (var peer in Peers)
        {
            // A peer that counts as dead may still receive, and must learn that it was replaced.
            if (peer.Product == NodeProduct.HaAppliance && peer.State != NodeState.Left) return true;
        }

        return false;
    }

    public int IndexOf(string node) => options.Nodes.IndexOf(node);

    public Peer Get(string peer) => Invariant.NotNull(Find(IndexOf(peer)));

    /// <summary>Whether the peer's current generation is in the view.</summary>
    [MemberNotNullWhen(true, nameof(View))]
    public bool IsMember(Peer peer) => View is not null && View.Contains(peer.Member);

    /// <summary>
    /// The first surviving member that saw a problem reports its end; the coordinator may not know of it.
    /// </summary>
    public bool IsFirstOf(MembershipView? whoKnew)
    {
        foreach (var member in whoKnew?.Members ?? [])
        {
            if (member.Node == LocalIndex) return true;
            if (Find(member.Node) is { IsAlive: true } peer && peer.Member == member) return false;
        }

        return false;
    }

    /// <summary>Whether every member has reported in this view.</summary>
    public bool HaveAllReports()
    {
        var id = AgreedView.Id.ToString();
        foreach (var peer in Peers)
        {
            if (IsMember(peer) && peer.Report?.View != id) return false;
        }

        return true;
    }

    public string[] NamesOf(IEnumerable<Member> members) => [.. members.Select(member => NameOf(member.Node))];
}
