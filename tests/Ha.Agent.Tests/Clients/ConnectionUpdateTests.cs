using Ha.Agent.Addresses.Clients;
using Ha.Core.Primitives;
using Ha.Tests;

namespace Ha.Agent.Tests.Clients;

/// <summary>What nodes tell each other of their clients, as text.</summary>
public sealed class ConnectionUpdateTests
{
    private const string Letters = "openedclosedcut 0123456789abcdefABCDEF-_=+/ \0\u20ac\ud800";

    [Theory]
    [InlineData("192.168.1.100", 40)]
    [InlineData("fd77::100", 13)]
    public void WhatIsReported_IsReadAsItWas_AndFitsIntoOnePacket(string own, int max)
    {
        Assert.Equal(max, ConnectionUpdate.MaxConnections(isFour: !own.Contains(':')));
        foreach (var change in Enum.GetValues<ClientChange>())
        {
            var updates = new ConnectionUpdate(change, 0x7_0000_0002, [.. Connections.Of(max, own)]);

            var text = updates.ToText();
            var read = ConnectionUpdate.Read(text)!;

            Assert.InRange(text.Length, 1, 700);
            Assert.Equal((change, updates.Series), (read.Change, read.Series));
            Assert.Equal(updates.Connections, read.Connections);
        }
    }

    [Fact]
    public void WordsOfALaterVersion_ChangeNothing()
    {
        var updates = new ConnectionUpdate(ClientChange.Opened, 5, [Connections.One(7)]);

        Assert.Equal(updates.Connections, ConnectionUpdate.Read(updates.ToText() + " more of it")!.Connections);
    }

    [Theory]
    [InlineData("")]
    [InlineData("opened")]
    [InlineData("opened 1 4")]
    [InlineData("opened 1 5 ")]
    [InlineData("opened x 4 ")]
    [InlineData("moved 1 4 ")]
    [InlineData("opened 1 4 AAAA")]
    [InlineData("opened 1 4 ====")]
    [InlineData("opened 11111111111111111 4 ")]
    public void WhatIsNoNews_IsLeftAlone(string text) => Assert.Null(ConnectionUpdate.Read(text));

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void WhateverComes_IsReadOrLeftAlone_AndNeverMuch()
    {
        var random = new SplitMix64(Rounds.LongSeed(22));
        for (var round = 0; round < Rounds.Of(20_000); round++)
        {
            var text = round % 2 == 0 ? Noise(random) : Damaged(random);

            var updates = ConnectionUpdate.Read(text);

            Assert.InRange(updates?.Connections.Count ?? 0, 0, 40);
            if (updates is not null)
                Assert.Equal(updates.Connections, ConnectionUpdate.Read(updates.ToText())!.Connections);
        }
    }

    private static string Noise(SplitMix64 random) =>
        string.Concat(Enumerable.Range(0, random.Next(0, 60)).Select(_ => Letters[random.Next(0, Letters.Length)]));

    // A true message with a few letters changed, left out or repeated.
    private static string Damaged(SplitMix64 random)
    {
        var own = random.Next(0, 2) == 0 ? Connections.Vip : "fd77::100";
        var updates = new ConnectionUpdate(
            (ClientChange)random.Next(0, 3), random.Next(), [.. Connections.Of(random.Next(0, 12), own)]);
        var text = updates.ToText();
        for (var i = random.Next(0, 4); i > 0; i--)
        {
            var at = random.Next(0, text.Length);
            text = random.Next(0, 3) switch
            {
                0 => text[..at] + Letters[random.Next(0, Letters.Length)] + text[(at + 1)..],
                1 => text[..at],
                _ => text[..at] + text,
            };
            if (text.Length == 0) return text;
        }

        return text;
    }
}
