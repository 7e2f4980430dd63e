using System.Security.Claims;
using Ha.Web.Client;
using Ha.Web.Security;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Web.Tests;

/// <summary>Who shares a connection to the cluster, for how long, and how long somebody is signed in.</summary>
public sealed class FeedPoolTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("ha-web-pool-").FullName;
    private readonly ManualTime time = new();
    private readonly ApiEndpoint api;
    private readonly FeedPool pool;

    public FeedPoolTests()
    {
        api = new ApiEndpoint(new Uri("https://127.0.0.1:1"), CertificatePins.Load(folder, []));
        pool = new FeedPool([api], time, NullLogger<ClusterFeed>.Instance);
    }

    public async ValueTask InitializeAsync() => await pool.StartAsync(CancellationToken.None);

    [Fact]
    public void SameToken_SharesAFeedAndAnotherTokenDoesNot()
    {
        using var first = pool.Acquire("one");
        using var second = pool.Acquire("one");
        using var other = pool.Acquire("two");

        Assert.Same(first.Feed, second.Feed);
        Assert.NotSame(first.Feed, other.Feed);
    }

    [Fact]
    public async Task FeedThatNobodyWatches_IsKeptForAReloadAndGivenUpAfterwards()
    {
        var lease = pool.Acquire("one");
        var feed = lease.Feed;
        lease.Dispose();
        lease.Dispose();
        time.Advance(FeedPool.Linger - TimeSpan.FromSeconds(6));
        using (var again = pool.Acquire("one"))
        {
            Assert.Same(feed, again.Feed);
            time.Advance(FeedPool.Linger * 2);
        }

        Assert.Equal(1, pool.Count);
        await Waiting.ForAsync(
            () =>
            {
                time.Advance(TimeSpan.FromSeconds(5));
                return pool.Count == 0;
            },
            "the feed to be given up");
        using var later = pool.Acquire("one");
        Assert.NotSame(feed, later.Feed);
    }

    [Fact]
    public void MoreTokensThanTheLimit_AreRefused()
    {
        var leases = Enumerable.Range(0, FeedPool.MaxFeeds).Select(n => pool.Acquire($"token {n}")).ToList();

        Assert.Throws<InvalidOperationException>(() => pool.Acquire("one more"));
        leases.ForEach(lease => lease.Dispose());
    }

    [Fact]
    public void Session_EndsAfterTwelveHoursWhateverIsDone()
    {
        var user = Session.Begin("secret", SampleCluster.Then);

        Assert.Equal("secret", Session.Token(user));
        Assert.False(Session.HasEnded(user, SampleCluster.Then.AddHours(11.9)));
        Assert.True(Session.HasEnded(user, SampleCluster.Then.AddHours(12)));
        Assert.True(Session.HasEnded(new ClaimsPrincipal(), SampleCluster.Then));
    }

    public async ValueTask DisposeAsync()
    {
        await pool.StopAsync(CancellationToken.None);
        pool.Dispose();
        api.Dispose();
        Directory.Delete(folder, recursive: true);
    }
}
