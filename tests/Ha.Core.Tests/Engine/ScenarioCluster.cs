using System.Collections.Immutable;
using System.Text;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;
using Ha.Core.Protocol;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// A few engines on a perfect network in virtual time, for scenarios that read as stories. Packets take 1 ms,
/// operations 20 ms unless a test says otherwise. The full fault model is the simulator's.
/// </summary>
internal sealed class ScenarioCluster
{
    public const string Group = "192.168.1.100/24/eth0:0";
    public const string Proxy = "haproxy";

    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(1);
    private readonly PriorityQueue<Action, (long Time, long Order)> queue = new();
    private readonly SortedDictionary<string, ScenarioNode> nodes = new(StringComparer.Ordinal);
    private readonly HashSet<(string From, string To)> cuts = [];
    private readonly HashSet<(string From, string To)> holds = [];
    private readonly List<(string From, string To, byte[] Datagram)> held = [];
    private long order;

    public ScenarioCluster(AutoFailback failback = AutoFailback.On, params string[] names)
    {
        Names = names.Length == 0 ? ["s1", "s2"] : [.. names];
        Failback = failback;
        foreach (var name in Names)
        {
            nodes[name] = new ScenarioNode(this, name)
            {
                History = ConfigurationHistory.Empty.Adopt(Imported(), "haresources", Clock.Wall, ""),
            };
        }
    }

    public ImmutableArray<string> Names { get; }

    public AutoFailback Failback { get; }

    public ImmutableArray<string> Media { get; init; } = ["ucast eth0 peer"];

    /// <summary>Changes what haresources means, for stories about safety.</summary>
    public Func<ActiveConfiguration, ActiveConfiguration> Reconfigure { get; set; } = configuration => configuration;

    /// <summary>How a fence device ends that a node has called.</summary>
    public Func<string, FenceNode, FenceOutcome> FenceFate { get; set; } = (_, _) => FenceOutcome.Succeeded;

    /// <summary>A fence device that says it worked switches nothing off.</summary>
    public bool DevicesLie { get; set; }

    /// <summary>What the arbiter answers a node that wants, or does not want, the grant.</summary>
    public Func<string, bool, ArbiterGrant> Arbiter { get; set; } = (_, _) => ArbiterGrant.Unknown;

    /// <summary>The witness's part in the lease by majority. Without it, the nodes have no gates either.</summary>
    public LeaseVoter? Voter { get; set; }

    /// <summary>Why it does not answer a node; null: it does.</summary>
    public Func<string, string?> ArbiterProblem { get; set; } = _ => null;

    /// <summary>Ping nodes of ha.cf; <see cref="ScenarioNode.ReceivesPing"/> sets which are reachable.</summary>
    public ImmutableArray<string> PingNodes { get; set; } = [];

    /// <summary>Whether ha.cf has ipfail.</summary>
    public bool HasIpfail { get; set; } = true;

    public MonotonicTime Now { get; private set; } = new(1_000_000);

    public StringBuilder Transcript { get; } = new();

    /// <summary>Which of so many packets is lost, counted over all; 0: none.</summary>
    public int LosesEvery { get; set; }

    /// <summary>The longest datagram that the path lets through, not counting a heartbeat's public key.</summary>
    public int Largest { get; set; } = int.MaxValue;

    /// <summary>Time between two heartbeats; the other times follow from it.</summary>
    public TimeSpan Keepalive { get; set; } = TimeSpan.FromMilliseconds(100);

    /// <summary>How many of a hundred packets are lost, at random.</summary>
    public int Loses { get; set; }

    private readonly SplitMix64 luck = new(20);
    private int packets;

    public ScenarioNode this[string name] => nodes[name];

    public ClusterTime Clock => new(Now, 1_700_000_000_000 + (Now.Microseconds / 1000));

    /// <summary>
    /// Another machine with the name of a node, at an address of its own; its disk is a copy, or new. It is cut off
    /// from nobody, and not started.
    /// </summary>
    public ScenarioNode AddMachine(string machine, string name, Guid? uuid = null) =>
        nodes[machine] = new ScenarioNode(this, name, machine)
        {
            History = this[name].History, Generation = this[name].Generation, Uuid = uuid,
        };

    public void StartAll()
    {
        foreach (var name in Names) this[name].Start();
    }

    public void At(MonotonicTime time, Action action) => queue.Enqueue(action, (time.Microseconds, ++order));

    public void Run(TimeSpan duration)
    {
        var end = Now + duration;
        while (queue.TryPeek(out _, out var key) && key.Time <= end.Microseconds)
        {
            var action = queue.Dequeue();
            Now = MonotonicTime.Max(Now, new MonotonicTime(key.Time));
            action();
        }

        Now = end;
    }

    public TimeSpan RunUntil(Func<bool> condition, TimeSpan limit)
    {
        var start = Now;
        while (!condition())
        {
            if (Now - start > limit) throw new Xunit.Sdk.XunitException($"not reached within {limit}:\n{Transcript}");
            Run(TimeSpan.FromMilliseconds(1));
        }

        return Now - start;
    }

    public void Cut(string from, string to) => cuts.Add((from, to));

    public bool IsCut(string from, string to) => cuts.Contains((from, to));

    public void CutBoth(string a, string b)
    {
        Cut(a, b);
        Cut(b, a);
    }

    public void HealAll()
    {
        cuts.Clear();
        foreach (var (from, to, datagram) in held)
            At(Now + Delay, () => this[to].Receive(datagram, this[from].Address));
        held.Clear();
        holds.Clear();
    }

    /// <summary>
    /// The cut ends, but packets of this direction wait until <see cref="HealAll"/>, as in a kernel that waits for the
    /// neighbour's hardware address.
    /// </summary>
    public void HealButHold(string from, string to)
    {
        cuts.Clear();
        holds.Add((from, to));
    }

    /// <summary>Somebody on the wire who hears everything.</summary>
    public Action<string, byte[]> Overhears { get; set; } = (_, _) => { };

    /// <summary>What the nodes are connected by instead of the network; null: the network.</summary>
    public Action<string, byte[]>? Line { get; set; }

    public void Deliver(string from, byte[] datagram)
    {
        Overhears(from, datagram);
        if (Line is not null)
        {
            Line(from, datagram);
            return;
        }

        const int PublicKeyField = 74;
        if (datagram.Length - (datagram.AsSpan().IndexOf("(1)ek="u8) >= 0 ? PublicKeyField : 0) > Largest) return;
        foreach (var (name, node) in nodes)
        {
            if (name == from || cuts.Contains((from, name))) continue;
            if (LosesEvery > 0 && ++packets % LosesEvery == 0) continue;
            if (Loses > 0 && luck.Next(0, 100) < Loses) continue;
            if (holds.Contains((from, name))) held.Add((from, name, datagram));
            else At(Now + Delay, () => node.Receive(datagram, this[from].Address));
        }
    }

    public IEnumerable<string> HoldersOf(string resource) =>
        nodes.Values.Where(node => node.Runs(resource)).Select(node => node.Machine);

    public bool ObservesServers { get; init; }

    public EngineOptions Options(string name, uint generation) => new()
    {
        LocalNode = name,
        Uuid = new Guid(Names.IndexOf(name) + 1, 0, 0, new byte[8]),
        Generation = generation,
        Nodes = this[name].Lists ?? Names,
        Directives = this[name].Directives,
        Media = Media,
        VerifiesMoves = true,
        ObservesServers = ObservesServers,
        Keys = this[name].Keys,
        EphemeralKey = Ha.Tests.SimulatedKey.Of($"{name} {generation}"),
        Configuration = this[name].History.Current is { } kept
            ? Reconfigure(DocumentCompiler.Compile(kept.Document, this[name].Lists ?? Names))
            : throw new InvalidOperationException("no document"),
        History = this[name].History,
        Intents = this[name].Intents,
        Keepalive = Keepalive,
        Deadtime = this[name].Deadtime ?? Keepalive * 4,
        Warntime = Keepalive * 2.5,
        Initdead = Keepalive * 20,
        Seed = (ulong)Names.IndexOf(name) + 7,
        Ping = new PingSettings
        {
            Nodes = this[name].LacksPingNodes ? [] : PingNodes,
            Deadping = TimeSpan.FromSeconds(2),
            MovesGroups = HasIpfail,
        },
    };

    /// <summary>What haresources of the reference cluster say.</summary>
    public ConfigurationDocument Imported() => HaresourcesImport.Import(
        [
            new ResourceGroup
            {
                Id = Group,
                PreferredNode = Names[0],
                Resources =
                [
                    new ResourceDefinition
                    {
                        Id = Group, Class = "builtin", Type = "vip",
                        Vip = new VirtualIp("192.168.1.100", 24, "eth0", "eth0:0", null),
                    },
                    new ResourceDefinition { Id = Proxy, Class = "heartbeat", Type = Proxy },
                ],
            },
        ], Names, Failback);
}
