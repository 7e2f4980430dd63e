using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Journal;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

[Trait(Category.Name, Category.Ci)]
public sealed class JournalFollowerTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    public async Task JournalIsReplacedBetweenTwoPages_EveryEventArrivesOnce(int replacementLength)
    {
        await using var api = await ApiApplication.StartAsync();
        var events = Enumerable.Range(1, 2 + replacementLength)
            .Select(static number => Sample.Event(number, EventKind.NodeDead)).ToArray();
        api.Agent.Append(events.AsSpan(0, 2));
        var sink = new RecordingSink(afterFirstPage: () => api.Agent.ReplaceJournal(events.AsSpan(2)));
        using var follower = new JournalFollower(
            api.Parts.GetRequiredService<AgentClient>(), sink, TimeProvider.System, NullLogger.Instance);

        await follower.StartAsync(CancellationToken.None);
        await Until.TrueAsync(() => sink.ReadMark().EventId == events[^1].Id, "the last event arrives");
        await follower.StopAsync(CancellationToken.None);

        Assert.Equal(events.Select(static sent => sent.Id), sink.Entries.Select(static entry => entry.Event.Id));
    }

    private sealed class RecordingSink(Action afterFirstPage) : IJournalSink
    {
        public string Name => "test";

        public ImmutableList<JournalEntry> Entries { get; private set; } = [];

        public JournalMark ReadMark() => Entries is [.., var last] ? JournalMark.Of(last) : JournalMark.Beginning;

        public void Take(IReadOnlyList<JournalEntry> entries)
        {
            if (Entries.IsEmpty && entries.Count > 0) afterFirstPage();
            Entries = Entries.AddRange(entries);
        }
    }
}
