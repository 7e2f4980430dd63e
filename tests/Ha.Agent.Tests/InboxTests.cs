using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests;

public sealed class InboxTests
{
    [Fact]
    public void ManyAddWhileOneTakes_NothingIsLost_AndEachKeepsItsOrder()
    {
        const int Each = 50_000;
        var inbox = new Inbox<(int Sender, int Number)>();
        var next = new int[4];
        var senders = Enumerable.Range(0, next.Length).Select(sender => new Thread(() =>
        {
            for (var number = 0; number < Each; number++) inbox.Add((sender, number));
        })).ToList();

        senders.ForEach(static sender => sender.Start());
        Wait.Until(() =>
        {
            while (inbox.TryTake(out var taken)) Assert.Equal(next[taken.Sender]++, taken.Number);
            return next.All(static count => count == Each);
        }, "all have come");

        senders.ForEach(static sender => sender.Join());
        Assert.False(inbox.TryTake(out _));
    }
}
