using System.Text;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Tests;

namespace Ha.Agent.Tests;

public sealed class ControlSocketTests
{
    [Fact]
    public async Task SnapshotIsAsked_ItIsTakenForTheAnswer()
    {
        await using var agent = new ControlFixture();
        agent.Snapshot = ExampleCluster.Snapshot() with { Version = 8, TakenAt = DateTimeOffset.UnixEpoch };
        using var client = agent.Connect();

        var snapshot = client.Request(new ControlRequest { Id = 0, Method = ControlMethod.Snapshot }).Snapshot!;

        Assert.Equal(8, snapshot.Version);
        Assert.NotEqual(DateTimeOffset.UnixEpoch, snapshot.TakenAt);
    }

    [Fact]
    public async Task LoopHangs_TheLastSnapshotIsAnsweredWithItsTrueAge()
    {
        await using var agent = new ControlFixture(freshLimit: TimeSpan.FromMilliseconds(100));
        var taken = agent.Publication.Current!.Snapshot.TakenAt;
        agent.Hangs = true;
        using var client = agent.Connect();

        var answered = client.Request(new ControlRequest { Id = 0, Method = ControlMethod.Snapshot }).Snapshot!;
        Assert.Equal(taken, answered.TakenAt);
    }

    [Fact]
    public async Task MalformedLines_AreAnsweredWithWhatIsWrong_AndTheConnectionGoesOn()
    {
        await using var agent = new ControlFixture();
        using var client = new RawClient(agent.SocketPath);
        foreach (var line in new[] { "", "{", "null", "[]", "\"x\"", """{"id":1}""", """{"id":1,"method":"reboot"}""",
            """{"id":1,"method":3}""", "\0\u0001\u0002", new string('[', 200) })
        {
            client.Send(line + "\n");
            var reply = client.Reply();
            Assert.Equal(0, reply.Id);
            Assert.NotEmpty(reply.Error!);
        }

        client.Send("""{"id":5,"method":"events","limit":501}""" + "\n");
        Assert.Contains("1..500", client.Reply().Error, StringComparison.Ordinal);
        client.Send("""{"id":6,"method":"command"}""" + "\n");
        Assert.Contains("needs the field command", client.Reply().Error, StringComparison.Ordinal);
        client.Send("""{"id":7,"method":"snapshot"}""" + "\n");
        Assert.Equal(7, client.Reply().Id);
    }

    [Fact]
    public async Task LineLongerThanAllowed_EndsTheConnectionWithAReason()
    {
        await using var agent = new ControlFixture();
        using var client = new RawClient(agent.SocketPath);
        client.Send(new string('x', ControlProtocol.MaxLineBytes + 1));

        Assert.Contains("longer than", client.Reply().Error, StringComparison.Ordinal);
        Assert.Null(client.Line());
    }

    [Fact]
    public async Task TwoRequestsInOnePacket_AreAnsweredInOrder()
    {
        await using var agent = new ControlFixture(eventCount: 3);
        using var client = new RawClient(agent.SocketPath);
        client.Send("{\"id\":1,\"method\":\"events\",\"limit\":1}\n{\"id\":2,\"method\":\"events\",\"after\":2}\n");

        Assert.Equal([1], client.Reply().Entries!.Value.Select(static entry => entry.Position));
        Assert.Equal([3], client.Reply().Entries!.Value.Select(static entry => entry.Position));
    }

    [Fact]
    public async Task NegativePosition_CountsFromTheNewestEvent()
    {
        await using var agent = new ControlFixture(eventCount: 20);
        using var client = agent.Connect();
        ControlReply Ask(long after) => client.Request(
            new ControlRequest { Id = 0, Method = ControlMethod.Events, After = after, Limit = 500 });

        Assert.Equal([18, 19, 20], Ask(-3).Entries!.Value.Select(static entry => entry.Position));
        Assert.Equal(20, Ask(-999).Entries!.Value.Length);
    }

    [Fact]
    public async Task PositionAfterTheNewestEvent_HasNoEvents_AndCannotBeFollowed_BecauseTheJournalWasRestarted()
    {
        await using var agent = new ControlFixture(eventCount: 2);
        using var client = agent.Connect();
        var page = client.Request(new ControlRequest { Id = 0, Method = ControlMethod.Events, After = 3 });
        Assert.Empty(page.Entries!.Value);

        var refusal = Assert.Throws<RequestFailedException>(() => client.Request(
            new ControlRequest { Id = 0, Method = ControlMethod.Subscribe, After = 3 }));
        Assert.Contains("recreated", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ConfigurationThatTheAgentsDoNotAccept_IsRefusedUnlessForced_AndOddOnesAreReported()
    {
        await using var agent = new ControlFixture();
        using var client = agent.Connect();
        CommandAnswer Configure(bool force) => client.Request(new ControlRequest
        {
            Id = 0,
            Method = ControlMethod.Command,
            Command = new OperatorCommand
            {
                Id = "1", Kind = CommandKind.Configure, Actor = "admin", Document = "{}"u8.ToArray(), Force = force,
            },
        }).Answer!;
        agent.DocumentFindings =
        [
            new(FindingSeverity.Error, "/resources/0/parameters/neded", "web: the agent knows no such parameter",
                "mend it"),
        ];

        var refused = Configure(force: false).Rejection!;
        Assert.Equal(RejectionCode.InvalidConfiguration, refused.Code);
        Assert.Equal("/resources/0/parameters/neded", Assert.Single(refused.Errors).Pointer);
        Assert.Empty(agent.Commands);

        Assert.Null(Configure(force: true).Rejection);
        Assert.Single(agent.Commands);
        Assert.True(agent.HasLogged("no such parameter"), "the finding is in the log");
    }

    [Fact]
    public async Task DocumentOfNothingButErrors_IsRefusedBeforeTheHeartbeatLoopGetsIt()
    {
        await using var agent = new ControlFixture { Hangs = true };
        using var client = agent.Connect();
        var parameters = string.Join(',', Enumerable.Range(0, 250_000).Select(static i => $"\"p{i}\":\"\""));

        var response = client.Request(new ControlRequest
        {
            Id = 0,
            Method = ControlMethod.Command,
            Command = new OperatorCommand
            {
                Id = "1", Kind = CommandKind.Configure, Actor = "admin", ExpectedVersion = "1.0",
                Document = Encoding.UTF8.GetBytes("{\"resources\":[{\"id\":\"vip\",\"type\":\"builtin:vip\","
                    + $"\"parameters\":{{{parameters}}}}}]}}"),
            },
        }).Answer!;

        Assert.Equal(RejectionCode.InvalidConfiguration, response.Rejection!.Code);
        Assert.Contains("100000", response.Rejection.Detail, StringComparison.Ordinal);
        Assert.Empty(agent.Commands);
    }

    [Fact]
    [Trait("Category", Rounds.Category)]
    public async Task WhateverALineHolds_IsAnsweredOnTheSameConnection()
    {
        const string good = "{\"id\":7,\"method\":\"command\",\"command\":{\"id\":\"1\",\"kind\":\"standby\","
            + "\"node\":\"s1\",\"actor\":\"a\",\"reason\":\"b\"}}";
        string[] pieces =
            ["{", "}", "[", "\"", ",", ":", "null", "-1", "\0", "\\ud800", "1e999", new('[', 200), new('x', 9000)];
        await using var agent = new ControlFixture();
        using var client = new RawClient(agent.SocketPath);
        var random = new Random(Rounds.Seed(20261220));
        for (var round = 0; round < Rounds.Of(1000); round++)
        {
            var at = random.Next(good.Length);
            var line = random.Next(2) == 0 ? good.Insert(at, pieces[random.Next(pieces.Length)])
                : good.Remove(at, Math.Min(good.Length - at, random.Next(1, 20)));
            client.Send(line + "\n");
            Assert.NotNull(client.Line());
        }

        Assert.False(agent.HasLogged("internal error"));
    }

    [Fact]
    public async Task SocketOfAKilledAgent_IsReplaced_AndRemovedAtTheEnd()
    {
        var agent = new ControlFixture();
        var path = agent.SocketPath;
        // The file stays when a process is killed; the second start finds it.
        await using (var second = ControlServer.Start(agent.RuntimeDirectory, agent.Access, agent.Sources))
        {
            using var client = new RawClient(path);
            client.Send("{\"id\":3,\"method\":\"events\"}\n");
            Assert.Equal(3, client.Reply().Id);
        }

        Assert.False(File.Exists(path));
        await agent.DisposeAsync();
    }

    [Fact]
    public void SocketPathLongerThanTheKernelAllows_IsRejectedWithAMessage()
    {
        var directory = "/tmp/" + new string('d', 120);
        var refusal = Assert.Throws<NotRunningException>(() => ControlClient.Connect(directory));
        Assert.Contains("longer than 107 bytes", refusal.Message, StringComparison.Ordinal);
    }
}
