using System.Collections.Immutable;
using Ha.Agent.Blocking;
using Ha.Agent.Commands;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Blocking;

public sealed class BlockCommandTests : IDisposable
{
    private static readonly SparedNetworks Spared =
        new([(Parse("192.168.1.202"), "a node"), (Parse("10.1.0.9/16"), "a proxy"), (Parse("0.0.0.0/0"), "a proxy")]);

    private readonly string directory = Directory.CreateTempSubdirectory("ha-blocks-").FullName;
    private readonly BlockTable table = new();
    private DateTimeOffset now = new(2027, 1, 8, 12, 0, 0, TimeSpan.Zero);

    private BlockCommands Commands => new(table, Spared, BlockTerms.TimeOf(now = now.AddSeconds(1)));

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Theory]
    [InlineData("203.0.113.7/32", "203.0.113.7")]
    [InlineData("::ffff:203.0.113.7", "203.0.113.7")]
    [InlineData("2001:DB8:0::/48", "2001:db8::/48")]
    [InlineData("224.0.0.0/3", "224.0.0.0/3")]
    public void Address_HasOneSpelling(string given, string listed)
    {
        Add(given);

        Assert.Equal([listed], List());
    }

    [Theory]
    [InlineData("010.0.0.1")]
    [InlineData("203.0.113")]
    [InlineData("203.0.113.7:80")]
    [InlineData("203.0.113.7/2")]
    [InlineData("203.0.113.0/33")]
    [InlineData("203.0.113.0/")]
    [InlineData("[2001:db8::1]:80")]
    [InlineData("fe80::1%eth0")]
    [InlineData("example.com")]
    [InlineData(null)]
    public void InvalidAddress_IsNamed_AndNothingIsBlocked(string? address)
    {
        var rejection = RejectionOf(Add("203.0.113.1", address!));

        Assert.Equal("/addresses/1", Assert.Single(rejection.Errors).Pointer);
        Assert.Empty(List());
    }

    [Fact]
    public void WhatTheClusterNeeds_IsSkipped_OrStaysAdmittedInsideANetwork()
    {
        Assert.All(["192.168.1.202", "10.1.2.0/24", "0.0.0.0/0", "::/0"],
            address => Assert.Equal(ChangeRejectionKind.Conflict, RejectionOf(Add(address)).Kind));

        var outcome = OutcomeOf(Add("192.168.1.202", "192.168.1.0/24", "203.0.113.7"));

        Assert.Equal((2, 0, 1, 2), (outcome.Changed, outcome.Unchanged, outcome.Skipped, outcome.Warnings.Length));
    }

    [Fact]
    public void ShortBan_NeitherShortensNorLiftsTheBlockOfAnOperator()
    {
        Add("203.0.113.7");
        Apply(Commands.Add(
            new() { Addresses = ["203.0.113.7", "203.0.113.8"], Until = now.AddHours(1), Reason = "jail" }, "root"));
        Assert.Equal(["203.0.113.8", "203.0.113.7"], List());

        var lifted = OutcomeOf(Apply(Commands.Lift(new(["203.0.113.7", "203.0.113.8"], "jail"), "root")));

        Assert.Equal((1, 1, 1), (lifted.Changed, lifted.Unchanged, lifted.Warnings.Length));
        Assert.Equal(["203.0.113.7"], List());
    }

    [Fact]
    public void TimedBlock_Ends_AndLeavesNoEntry()
    {
        var blocked = new BlockedSet();
        BlockDelta Follow() => blocked.Follow(table, table.TakeChanges().Select(static entry => entry.Network),
            table.Expire(BlockTerms.TimeOf(now)), BlockTerms.TimeOf(now));
        Apply(Commands.Add(new() { Addresses = ["203.0.113.0/24"], Until = now.AddHours(1) }, "root"));
        Assert.Single(Follow().Added);
        Assert.True(blocked.Includes(Parse("203.0.113.9")));

        now = now.AddHours(1);

        Assert.Single(Follow().Removed);
        Assert.Equal((0, 0UL), (table.Count, blocked.Digest));
    }

    [Fact]
    public void List_FindsOverlapsAndText_InPages()
    {
        Add("203.0.113.0/24", "203.0.113.7", "198.51.100.1");

        Assert.Equal(["203.0.113.0/24"], List("203.0.113.9"));
        Assert.Equal(["203.0.113.0/24", "203.0.113.7"], List("203.0.0.0/16"));
        Assert.Equal(["198.51.100.1"], List("198.51"));
        var second = Commands.List(new(null, Skip: 1, Limit: 1));
        Assert.Equal(("203.0.113.0/24", 3), (Assert.Single(second.Items).Address, second.Total));
    }

    [Fact]
    public void File_HasAllChanges_AndLosesOnlyATornOne()
    {
        var file = new BlockFile(directory);
        foreach (var change in (Action[])[() => Add("203.0.113.7", "2001:db8::/48"), () => Add("203.0.113.8"),
            () => Apply(Commands.Lift(new(["203.0.113.7"]), "root"))])
        {
            change();
            file.Save(table, table.TakeChanges());
        }

        File.AppendAllText(Path.Combine(directory, "blocks"), "AAAAgAEKAAAB");
        var loaded = new BlockTable();

        Assert.Equal(1, new BlockFile(directory).Load(loaded));
        Assert.Equal(table.All, loaded.All);
    }

    [Fact]
    public void PublishedList_IsReadWithoutItsComments() => Assert.Equal(
        [("1.10.16.0/20", 2), ("203.0.113.7", 4), ("2001:db8::1", 4)],
        BlockVerbs.WordsOf("; DROP\r\n1.10.16.0/20 ; SBL256894\r\n\r\n\"203.0.113.7\",2001:db8::1\t# seen twice"));

    private static BlockNetwork Parse(string text) => BlockNetwork.TryParse(text)!.Value;

    private static BlockOutcome OutcomeOf(BlockDecision decision) =>
        Assert.IsType<AcceptedBlocks>(decision.Value).Outcome;

    private static ChangeRejection RejectionOf(BlockDecision decision) =>
        Assert.IsType<ChangeRejection>(decision.Value);

    private BlockDecision Add(params ImmutableArray<string> addresses) =>
        Apply(Commands.Add(new() { Addresses = addresses }, "root"));

    private BlockDecision Apply(BlockDecision decision)
    {
        if (decision is AcceptedBlocks accepted) accepted.Entries.ForEach(table.Merge);
        return decision;
    }

    private IEnumerable<string> List(string? search = null) =>
        Commands.List(new(search, 0, BlockQuery.DefaultLimit)).Items.Select(static block => block.Address);
}
