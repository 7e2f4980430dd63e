using System.Text.Json;
using Ha.Agent.Blocking;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Blocking;

/// <summary>Three nodes in virtual time, whose messages are lost, repeated and reordered.</summary>
public sealed class BlockExchangeTests
{
    private static readonly string[] Names = ["s1", "s2", "s3"];

    private readonly Dictionary<string, (BlockTable Table, BlockExchange Exchange)> nodes = [];
    private readonly List<(string From, string To, string Text)> wire = [];
    private MonotonicTime now = new(1_000_000);
    private int views, sent;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 12)];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait(Category.Name, Rounds.Category)]
    public void EveryCommand_ReachesAllNodes_AndThenTheyAreSilent(int seed)
    {
        var (random, expected) = (new Random(Rounds.Seed(seed)), new BlockTable());
        foreach (var name in Names) Start(name, new());
        Join(Names);
        for (var step = 0; step < 60; step++)
        {
            var node = Names[random.Next(Names.Length)];
            switch (random.Next(10))
            {
                case 0:
                    Join([node], [.. Names.Except([node])]);
                    break;
                case 1:
                    Start(node, nodes[node].Table);
                    Join(Names);
                    break;
                default:
                    var entries = Entries(random.Next(50), step % 20 == 7 ? 6000 : 2, isLifted: random.Next(3) == 0);
                    entries.ForEach(expected.Merge);
                    nodes[node].Exchange.Change(entries, now);
                    break;
            }

            Run(random.Next(1, 8), random, loss: 0.2);
        }

        Join(Names);
        Run(600, random, loss: 0.1);
        Run(600, random, loss: 0);

        Assert.All(nodes.Values, node => Assert.True(expected.All.SequenceEqual(node.Table.All)));
        Assert.All(nodes.Values, static node => Assert.Equal(MonotonicTime.Never, node.Exchange.Next));
        Assert.Empty(wire);
    }

    [Fact]
    public void SmallChange_TakesOneMessageToEachPeer_AndItsConfirmation()
    {
        foreach (var name in Names) Start(name, new());
        Join(Names);
        var exchange = nodes["s1"].Exchange;
        exchange.Change(Entries(0, 10_000, isLifted: false), now);
        Run(100, new(1), loss: 0);
        sent = 0;

        exchange.Change(Entries(20_000, 1, isLifted: false), now);
        Assert.Equal(["s2", "s3"], exchange.Lacking(exchange.Version));
        Run(100, new(1), loss: 0);

        Assert.Empty(exchange.Lacking(exchange.Version));
        Assert.Equal(4, sent);
    }

    private List<BlockEntry> Entries(int first, int count, bool isLifted)
    {
        var terms = new BlockTerms(now.Microseconds, isLifted ? 0 : BlockTerms.Forever, BlockTerms.Forever, "root", "");
        return [.. Enumerable.Range(first, count).Select(number => new BlockEntry(
            new((number % 7 == 0 ? UInt128.One << 125 : BlockNetwork.AllIPv4.Address) + (uint)number, 128), terms))];
    }

    private void Start(string name, BlockTable table) => nodes[name] = (table, new(table, now.Microseconds,
        (to, message) =>
        {
            wire.Add((name, to, JsonSerializer.Serialize(message, BlockJson.Default.BlockMessage)));
            sent++;
        }));

    private void Join(params string[][] sides)
    {
        views++;
        foreach (var side in sides)
        {
            foreach (var name in side) nodes[name].Exchange.SetMembers($"{views}", side.Except([name]));
        }
    }

    private void Run(int rounds, Random random, double loss)
    {
        for (var round = 0; round < rounds; round++)
        {
            now += TimeSpan.FromMilliseconds(50);
            var arriving = wire.ToArray();
            wire.Clear();
            random.Shuffle(arriving);
            foreach (var (from, to, text) in arriving)
            {
                if (random.NextDouble() < loss) wire.Add((from, to, text));
                if (random.NextDouble() >= loss)
                    nodes[to].Exchange.Receive(from, BlockJson.Default.BlockMessage.ParseOrDefault(text), now);
            }

            foreach (var (_, exchange) in nodes.Values)
            {
                exchange.Send(now);
                exchange.Confirm();
            }
        }
    }
}
