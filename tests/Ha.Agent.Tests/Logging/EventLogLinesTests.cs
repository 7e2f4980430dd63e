using Ha.Agent.Node.Logging;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Logging;

public sealed class EventLogLinesTests
{
    [Theory]
    [InlineData(EventKind.LinkUp, "s2:ucast eth0 192.168.1.203", "Link s2:eth0 up.")]
    [InlineData(EventKind.LinkDead, "s2:mcast eth1 225.0.0.1 694 1 0", "Link s2:eth1 dead.")]
    [InlineData(EventKind.LinkUp, "s2", "Link s2 up.")]
    [InlineData(EventKind.NodeDead, "s2", "node s2: is dead")]
    [InlineData(EventKind.NodeLeft, "s1", "Received shutdown notice from 's1'.")]
    [InlineData(EventKind.NodeRestarted, "s2", "Heartbeat restart on node s2")]
    [InlineData(EventKind.NodeStatus, "s2", "Status update for node s2: status active")]
    [InlineData(EventKind.TransitionStarted, "cluster", "Resources being acquired from s2.")]
    public void FamiliarEvent_HasHeartbeatsLine_ThenItsSentence(EventKind kind, string subject, string familiar)
    {
        var happened = Events.Of(
            1, kind: kind, subject: subject, text: "why",
            data: [("status", "active"), ("cause", "nodeDead"), ("causeSubject", "s2")]);

        Assert.Equal([familiar, "why"], EventLogLines.Lines(happened).Select(line => line.Text));
    }

    [Fact]
    public void TransitionForAnotherReason_IsNoTakeover()
    {
        var happened = Events.Of(
            1, kind: EventKind.TransitionStarted, text: "why", data: ("trigger", "takeover by s1"));

        Assert.Equal(["why"], EventLogLines.Lines(happened).Select(line => line.Text));
    }

    [Theory]
    [InlineData("nodeDead", "s2", "Resources being acquired from s2.")]
    [InlineData("nodeDead", "s2,s3", "Resources being acquired from s2, s3.")]
    [InlineData("command", "s2", "why")]
    public void TransitionWithACause_IsATakeoverByItsData_NotByItsText(string cause, string nodes, string first)
    {
        var happened = Events.Of(1, kind: EventKind.TransitionStarted, text: "why",
            data: [("cause", cause), ("causeSubject", nodes), ("trigger", "s9 is dead: a user's reason")]);

        Assert.Equal(first, EventLogLines.Lines(happened).First().Text);
    }

    [Theory]
    [InlineData(EventKind.OperationDone, "monitor", true)]
    [InlineData(EventKind.OperationDone, "announce", true)]
    [InlineData(EventKind.ResourceProbed, "probe", true)]
    [InlineData(EventKind.OperationDone, "start", false)]
    [InlineData(EventKind.OperationDone, "stop", false)]
    [InlineData(EventKind.TransitionCompleted, "", false)]
    public void OnlyMonitorProbeAndAnnounceResults_AreLoggedAtDebug(EventKind kind, string operation, bool isDebug) =>
        Assert.Equal(isDebug ? LogLevel.Debug : LogLevel.Info,
            Assert.Single(EventLogLines.Lines(Events.Of(1, kind: kind, data: ("operation", operation)))).Level);

    [Fact]
    public void EveryKind_AlsoOneOfANewerVersion_HasAtLeastItsSentence()
    {
        foreach (var kind in Enum.GetValues<EventKind>().Append((EventKind)9999))
        {
            var happened = Events.Of(1, EventSeverity.Critical, kind, text: "why");
            Assert.Equal((LogLevel.Critical, "why"), EventLogLines.Lines(happened).Last());
        }
    }
}
