namespace Ha.Web.Client;

/// <summary>
/// Keeps the cluster snapshot current. It follows the first working API until that fails or goes silent, then fails
/// over to the next. It uses only the configured addresses.
/// </summary>
internal sealed partial class ClusterFeed : IAsyncDisposable
{
    /// <summary>
    /// The timeout for an API's liveness reports, which are due every second.
    /// </summary>
    public static readonly TimeSpan SilenceLimit = TimeSpan.FromSeconds(1.7);

    /// <summary>The age at which an API's report of its agent no longer proves liveness.</summary>
    public static readonly TimeSpan OldAfter = TimeSpan.FromSeconds(3);

    /// <summary>Time for connecting, until the first message.</summary>
    public static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(5);

    /// <summary>A shorter connection counts as a failure, so that a flapping API is retried with backoff.</summary>
    public static readonly TimeSpan HealthyAfter = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(2);

    private readonly ImmutableArray<ApiEndpoint> apis;
    private readonly Func<ApiEndpoint, CancellationToken, IAsyncEnumerable<ApiMessage>> follow;
    private readonly TimeProvider time;
    private readonly ILogger<ClusterFeed> logger;
    private readonly CancellationTokenSource stop = new();
    private readonly Task run;
    private ClusterSnapshot? unconfirmed;
    private volatile ClusterView view;
    private volatile TaskCompletionSource changed = NewSignal();

    /// <summary>Starts following at once.</summary>
    /// <param name="apis">The APIs in order of preference; at least one.</param>
    /// <param name="follow">Streams the messages of one API; ends or throws when the connection is lost.</param>
    public ClusterFeed(
        ImmutableArray<ApiEndpoint> apis,
        Func<ApiEndpoint, CancellationToken, IAsyncEnumerable<ApiMessage>> follow,
        TimeProvider time,
        ILogger<ClusterFeed> logger)
    {
        ArgumentOutOfRangeException.ThrowIfEqual(apis, []);
        this.apis = apis;
        this.follow = follow;
        this.time = time;
        this.logger = logger;
        view = new ClusterView
        {
            State = FeedState.Connecting,
            Apis = [.. apis.Select(api => new ApiTrial(api.Name, null))],
            Api = apis[0].Name,
            StateSinceTimestamp = time.GetTimestamp(),
        };
        run = Task.Run(() => RunAsync(stop.Token));
    }

    public ClusterView View => view;

    /// <summary>The most recently followed API, which gets commands first.</summary>
    public ApiEndpoint Current => apis.First(api => api.Name == view.Api);

    /// <summary>
    /// Returns when the view differs from <paramref name="seen"/>, or after <paramref name="max"/>.
    /// </summary>
    public async Task WaitForChangeAsync(ClusterView seen, TimeSpan max, CancellationToken cancellationToken)
    {
        var change = changed.Task;
        if (!ReferenceEquals(view, seen)) return;
        using var timer = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await Task.WhenAny(change, Task.Delay(max, time, timer.Token));
        await timer.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await run;
        stop.Dispose();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private async Task RunAsync(CancellationToken stop)
    {
        var failuresInRow = 0;
        for (var index = 0; !stop.IsCancellationRequested; index = (index + 1) % apis.Length)
        {
            var api = apis[index];
            Publish(Enter(view, FeedState.Connecting) with { Api = api.Name });
            var begun = time.GetTimestamp();
            var fault = await FollowAsync(api, stop);
            if (stop.IsCancellationRequested) return;
            LogLost(api.Name, fault.Message);
            failuresInRow = time.GetElapsedTime(begun) >= HealthyAfter ? 0 : failuresInRow + 1;
            Publish(Enter(WithTrial(view, api, fault), FeedState.Connecting));
            if (failuresInRow > 0 && failuresInRow % apis.Length == 0)
            {
                Publish(Enter(view, FeedState.Waiting) with { Api = apis[(index + 1) % apis.Length].Name });
                await PauseAsync(failuresInRow / apis.Length, stop);
            }
        }
    }

    /// <summary>Follows one API until it fails, falls silent or the feed is stopped.</summary>
    private async Task<ApiFault> FollowAsync(ApiEndpoint api, CancellationToken stop)
    {
        using var silence = new CancellationTokenSource(ConnectLimit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, silence.Token);
        var received = false;
        unconfirmed = null;
        try
        {
            await foreach (var message in follow(api, either.Token).WithCancellation(either.Token))
            {
                if (Apply(message, api))
                {
                    silence.CancelAfter(SilenceLimit);
                    received = true;
                }
            }

            return new ApiFault(ApiFaultKind.Closed, $"{api.Name} closed the connection", "");
        }
        catch (OperationCanceledException) when (either.IsCancellationRequested)
        {
            var limit = received ? SilenceLimit : ConnectLimit;
            return new ApiFault(
                ApiFaultKind.Silent, $"{api.Name} is not responding", $"no update for {limit.TotalSeconds:0.#} s");
        }
        catch (Exception error)
        {
            // Any error leads to a failover to the next API; the fault is shown and logged.
            return ApiFault.OfException(error, api);
        }
    }

    /// <summary>Returns true if the message proves that the API's agent is alive.</summary>
    private bool Apply(ApiMessage message, ApiEndpoint api)
    {
        switch (message)
        {
            case ApiMessage.SnapshotReceived { Snapshot: var snapshot } when view.State == FeedState.Live:
                Publish(view with { Snapshot = snapshot, LastSignTimestamp = time.GetTimestamp() });
                return true;
            case ApiMessage.SnapshotReceived { Snapshot: var snapshot }:
                unconfirmed = snapshot;
                return false;
            case ApiMessage.AliveReceived { Sign: var sign }:
                return ApplySign(sign, api);
            case ApiMessage.EventsReceived { Events: var events }:
                Publish(view with { Events = EventList.Merge(view.Events ?? [], events) });
                return false;
            default:
                throw new System.Diagnostics.UnreachableException();
        }
    }

    /// <summary>
    /// A connection's first snapshot can be arbitrarily old. It is shown only after a fresh liveness report, or if
    /// there is nothing better.
    /// </summary>
    private bool ApplySign(LiveSign sign, ApiEndpoint api)
    {
        var age = sign.StateAgeMs is { } ms ? TimeSpan.FromMilliseconds(ms) : TimeSpan.MaxValue;
        var alive = sign.AgentConnected && age < OldAfter;
        if ((alive || view.Snapshot is null) && age < TimeSpan.MaxValue)
        {
            var latest = view with
            {
                Snapshot = unconfirmed ?? view.Snapshot,
                Alive = sign.Agent,
                IsLimited = sign.IsLimited == true,
                LastSignTimestamp = time.GetTimestamp() - (long)(age.TotalSeconds * time.TimestampFrequency),
                ClockOffset = sign.Agent is { } agent ? agent.At + age - time.GetUtcNow() : view.ClockOffset,
            };
            var live = alive && (unconfirmed is not null || latest.State == FeedState.Live);
            Publish(live ? Enter(WithTrial(latest, api, null), FeedState.Live) : latest);
            unconfirmed = live ? null : unconfirmed;
        }

        return sign.AgentConnected ? alive : throw new ApiException(ApiFault.AgentNotRunning(api.Name));
    }

    private ClusterView Enter(ClusterView view, FeedState state) => view.State == state
        ? view
        : view with
        {
            State = state,
            StateSinceTimestamp = Live(view.State) != Live(state) ? time.GetTimestamp() : view.StateSinceTimestamp,
        };

    private static bool Live(FeedState state) => state == FeedState.Live;

    private static ClusterView WithTrial(ClusterView view, ApiEndpoint api, ApiFault? fault) =>
        view with
        {
            Apis = [.. view.Apis.Select(trial => trial.Name == api.Name ? trial with { Fault = fault } : trial)],
        };

    private void Publish(ClusterView view)
    {
        this.view = view;
        var signal = changed;
        changed = NewSignal();
        signal.TrySetResult();
    }

    private async Task PauseAsync(int round, CancellationToken stop)
    {
        var pause = FirstPause * Math.Pow(2, Math.Min(round - 1, 10));
        // Each retry with a revoked token counts against this host's limit of invalid tokens.
        await Task.Delay(view.TokenRefused ? FeedPool.Linger : pause < MaxPause ? pause : MaxPause, time, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    [LoggerMessage(1, LogLevel.Warning, "Lost the connection to API {Api}: {Reason}")]
    private partial void LogLost(string api, string reason);
}
