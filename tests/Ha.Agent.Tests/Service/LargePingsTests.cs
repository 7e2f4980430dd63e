using Ha.Agent.Monitoring.Connectivity;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Service;

public sealed class LargePingsTests
{
    private readonly LargePings pings = new();
    private MonotonicTime now = new(0);

    [Fact]
    public void LargeRepliesEnd_TheyAreLostWithinTenSeconds_UntilOneArrives()
    {
        Run(10, static () => (true, true));
        Run(10, static () => (false, true));
        Assert.True(pings.AreLost);

        Run(6, static () => (true, true));
        Assert.False(pings.AreLost);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void GatewayFiltersLargePingsOrFallsSilent_NothingIsLost_AndItIsAskedRarely(bool before, bool small)
    {
        Run(10, () => (before, true));

        Assert.Equal((12, false), (Run(60, () => (false, small)), pings.AreLost));
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void PacketsOfAllSizesAreLostAtRandom_LargeOnesNeverCountAsLost()
    {
        var random = new Random(Rounds.Seed(1));
        for (var second = 0; second < 86_400; second++)
        {
            Run(1, () => (random.NextDouble() < 0.49, random.NextDouble() < 0.49));
            Assert.False(pings.AreLost);
        }
    }

    private int Run(int seconds, Func<(bool Large, bool Small)> replies)
    {
        var attempts = 0;
        for (var step = 0; step < seconds * 4; step++, now += TimeSpan.FromMilliseconds(250))
        {
            if (!pings.TakeRequests(now)) continue;
            var (large, small) = replies();
            pings.Note(large, small);
            attempts++;
        }

        return attempts;
    }
}
