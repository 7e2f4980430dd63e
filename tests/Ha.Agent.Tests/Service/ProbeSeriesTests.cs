using Ha.Agent.Monitoring.Probes;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Service;

public sealed class ProbeSeriesTests
{
    /// <summary>One letter for each round: the target answers (a), only another host (o), or nothing (-).</summary>
    [Theory]
    [InlineData("aaa", "SSS")]
    [InlineData("aooaooa", "SSSSSSS")]
    [InlineData("aoooa", "SSSFS")]
    [InlineData("a-ooa", "SSSFS")]
    [InlineData("a----a", "SSSBBS")]
    [InlineData("ao----", "SSSBBB")]
    [InlineData("a----oa", "SSSBBBS")]
    [InlineData("a----oo", "SSSBBBF")]
    [InlineData("ooo--------------------", "BBFFFFFFFFFFFFFFFFFFFBB")]
    public void Silence_IsAFailure_OnlyWhileAnotherHostAnswers(string rounds, string expected)
    {
        var (series, now, linkAt) = (new ProbeSeries(), default(MonotonicTime), MonotonicTime.LongAgo);

        var results = rounds.Select(round =>
        {
            series.NoteSent(now, linkAt);
            if (round != '-') linkAt = now;
            now += ProbeSeries.Round;
            if (round == 'a') series.NoteAnswer(now);
            series.EndRound(now, linkAt);
            return series.Result.ToString()[0];
        });

        Assert.Equal(expected, string.Concat(results));
    }

    [Fact]
    public void HastenedSeries_IsDueAtOnce_AndKeepsItsResult()
    {
        var (series, now, slow) = (new ProbeSeries(), default(MonotonicTime), TimeSpan.FromSeconds(10));
        series.NoteSent(now, now);
        series.NoteAnswer(now);
        Assert.False(series.IsDue(now, slow, slow));

        series.Hasten();

        Assert.Equal((true, Sight.Served), (series.IsDue(now, slow, slow), series.Result));
    }

    [Theory]
    [InlineData(false, 4)]
    [InlineData(true, 22)]
    public void TargetThatHasNeverAnswered_IsProbedRarely(bool hasAnswered, int expected)
    {
        var (series, now, sent) = (new ProbeSeries(), default(MonotonicTime), 0);
        if (hasAnswered) series.NoteAnswer(now);

        for (var round = 0; round < 100 + (hasAnswered ? 0 : 5); round++, now += ProbeSeries.Round)
        {
            series.EndRound(now, now);
            if (!series.IsDue(now, TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(10))) continue;
            series.NoteSent(now, now);
            sent++;
        }

        Assert.Equal((Sight.Failed, expected), (series.Result, sent));
    }

    /// <summary>A SYN is answered (a), is not (s), or none arrives (-).</summary>
    [Theory]
    [InlineData("--a-", "BBSS")]
    [InlineData("asssa", "SSSFS")]
    [InlineData("s--s--s", "BBBBBBF")]
    [InlineData("a-----------", "SSSSSSSSSSSB")]
    [InlineData("sss---------------------", "BBFFFFFFFFFFFFFFFFFFFFFB")]
    public void Holder_JudgesItselfByTheHandshakesOfOthers(string rounds, string expected)
    {
        var (own, now) = (new OwnSighting(), default(MonotonicTime));

        var results = rounds.Select(round =>
        {
            if (round != '-') own.NoteArrival();
            if (round == 'a') own.NoteResponse();
            own.EndRound(now += ProbeSeries.Round, ProbeSeries.Round);
            return own.Result.ToString()[0];
        });

        Assert.Equal(expected, string.Concat(results));
    }
}
