using Ha.Agent.Forwarding.Mirroring;
using Ha.Agent.Linux.Interop;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Forwarding;

[Trait(Category.Name, Rounds.Category)]
public sealed class FlowRecordsTests
{
    private readonly Random random = new(Rounds.Seed(76));

    [Fact]
    public void Records_ArriveWhole_InMessagesOfOnePacket()
    {
        var records = Draw(2000);

        var texts = FlowRecords.Write(records)
            .Select(static value => new FlowMessage(FlowMessage.Flows, ulong.MaxValue, 7, value).ToText()).ToList();

        Assert.All(texts, static text => Assert.InRange(text.Length, 1, PeerTopics.Flows.MaxLength));
        Assert.True(
            records.SetEquals(texts.SelectMany(static text => FlowRecords.Read(FlowMessage.Read(text)!.Value))));
    }

    [Fact]
    public void DamagedText_NeverCreatesAnEntryWithoutTheMark()
    {
        foreach (var text in FlowRecords.Write(Draw(20_000)))
        {
            var damaged = text[..random.Next(1, text.Length)].ToCharArray();
            damaged[random.Next(damaged.Length)] = (char)random.Next('-', 'z');

            Assert.All(FlowRecords.Read(new(damaged)), static read => Assert.True(FlowMark.IsMirrored(read.Flow.Mark)));
        }
    }

    private HashSet<FlowRecord> Draw(int count) => [.. Enumerable.Range(0, count).Select(_ =>
    {
        var network = random.Next(2) == 0 ? RawSocketAddress.Mapped(0x0A00_0000) : UInt128.One << 127;
        var (client, server) = (network + (uint)random.Next(200, 1 << 20), (uint)random.Next(1, 5));
        return new FlowRecord((FlowChange)random.Next(5), new(random.Next(2) == 0,
            FlowMark.Prefix | FlowMark.Mirrored | server, new(client, (ushort)random.Next(), network + 100, 53),
            new(network + server, 5353, random.Next(2) == 0 ? client : network + 100, (ushort)random.Next())));
    })];
}
