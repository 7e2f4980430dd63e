namespace Ha.Web.Client;

/// <summary>
/// One feed for each token in use, shared by all browsers that signed in with it. An unused feed stays open
/// for <see cref="Linger"/>, so that a reloaded page has a snapshot immediately.
/// </summary>
internal sealed class FeedPool(
    ImmutableArray<ApiEndpoint> apis, TimeProvider time, ILogger<ClusterFeed> logger) : BackgroundService
{
    public const int MaxFeeds = 128;
    public static readonly TimeSpan Linger = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(5);

    private readonly Lock gate = new();
    private readonly Dictionary<string, Entry> entries = [];

    public ImmutableArray<ApiEndpoint> Apis => apis;

    public int Count
    {
        get
        {
            lock (gate) return entries.Count;
        }
    }

    /// <summary>The caller must dispose the lease.</summary>
    /// <exception cref="InvalidOperationException">Too many different tokens are in use.</exception>
    public FeedLease Acquire(string token)
    {
        lock (gate)
        {
            if (!entries.TryGetValue(token, out var entry))
            {
                if (entries.Count >= MaxFeeds)
                {
                    throw new InvalidOperationException(
                        $"More than {MaxFeeds} different sessions and tokens are in use. Retry later.");
                }

                var session = new ApiSession(token);
                var feed = new ClusterFeed(apis, session.FollowAsync, time, logger);
                entry = new Entry(session, feed, new ApiReader(session, apis, () => feed.Current, time));
                entries.Add(token, entry);
            }

            entry.Users++;
            return new FeedLease(entry.Feed, entry.Session, entry.Reader, () => Release(entry));
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(SweepInterval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken)) await DisposeAllAsync(TakeIdle());
        }
        catch (OperationCanceledException)
        {
            // Shutting down; the remaining feeds are disposed below.
        }

        await DisposeAllAsync(TakeEverything());
    }

    private static async Task DisposeAllAsync(IEnumerable<Entry> entries)
    {
        foreach (var entry in entries) await entry.Feed.DisposeAsync();
    }

    private void Release(Entry entry)
    {
        lock (gate)
        {
            entry.Users--;
            entry.UnusedSince = time.GetTimestamp();
        }
    }

    private List<Entry> TakeIdle()
    {
        lock (gate)
        {
            var idle = entries
                .Where(pair => pair.Value.Users == 0 && time.GetElapsedTime(pair.Value.UnusedSince) >= Linger).ToList();
            idle.ForEach(pair => entries.Remove(pair.Key));
            return [.. idle.Select(pair => pair.Value)];
        }
    }

    private List<Entry> TakeEverything()
    {
        lock (gate)
        {
            List<Entry> all = [.. entries.Values];
            entries.Clear();
            return all;
        }
    }

    private sealed class Entry(ApiSession session, ClusterFeed feed, ApiReader reader)
    {
        public ApiReader Reader => reader;

        public ApiSession Session => session;

        public ClusterFeed Feed => feed;

        public int Users { get; set; }

        public long UnusedSince { get; set; }
    }
}

/// <summary>The right to use a feed until disposed.</summary>
internal sealed class FeedLease(ClusterFeed feed, ApiSession session, ApiReader reader, Action release) : IDisposable
{
    private Action? release = release;

    public ClusterFeed Feed => feed;

    public ApiSession Session => session;

    public ApiReader Reader => reader;

    public void Dispose() => Interlocked.Exchange(ref release, null)?.Invoke();
}
