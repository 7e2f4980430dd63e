using System.Net.Sockets;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Agent;

/// <summary>
/// The only client of the agent's control socket. Maintains one subscription and caches the latest state. Each request
/// uses its own connection, so that none waits behind another.
/// </summary>
internal sealed class AgentClient(ApiOptions options, TimeProvider clock, ILogger<AgentClient> log) : BackgroundService
{
    public static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(2);
    private const int MaxConcurrentRequests = 16;

    private readonly string path = Path.Combine(options.RuntimeDirectory, ControlProtocol.SocketName);
    private readonly SemaphoreSlim slots = new(MaxConcurrentRequests);
    private readonly Lock gate = new();
    private ImmutableArray<AgentListener> listeners = [];
    private volatile AgentState state = AgentState.Nothing;
    private JournalMark? lastPushed;
    private volatile int configurationEvents;

    public AgentState State => state;

    /// <summary>Counts the events that announce another cluster configuration; they precede the snapshot.</summary>
    public int ConfigurationEvents => configurationEvents;

    /// <summary>Opens a mailbox for the states, events and peer messages from now on; dispose it to close it.</summary>
    public AgentListener Listen(int eventCapacity, params string[] topics)
    {
        var listener = new AgentListener(this, eventCapacity, topics);
        lock (gate) listeners = listeners.Add(listener);
        return listener;
    }

    internal void Remove(AgentListener listener)
    {
        lock (gate) listeners = listeners.Remove(listener);
    }

    public Task<ControlReply> RequestAsync(ControlRequest request, CancellationToken cancel) =>
        RequestAsync(request, CommandTimeout, static reply => reply, cancel);

    /// <summary>Sends a request that can take longer than a command.</summary>
    public Task<ControlReply> RequestAsync(ControlRequest request, TimeSpan timeout, CancellationToken cancel) =>
        RequestAsync(request, timeout, static reply => reply, cancel);

    public Task SendToPeersAsync(PeerMessage message, CancellationToken cancel) =>
        RequestAsync(new(ControlMethod.SendToPeers) { Message = message }, cancel);

    /// <summary>Has the agent write an encrypted backup, and opens it.</summary>
    public Task<(Stream? Archive, string Failure)> OpenBackupAsync(BackupRequest backup, CancellationToken cancel) =>
        RequestAsync(new(ControlMethod.Backup) { Backup = backup },
            BackupRequest.TimeLimit + CommandTimeout, static reply => Open(reply.Backup), cancel);

    /// <summary>Has the agent write a support bundle, and opens it.</summary>
    public Task<(Stream? Archive, string Failure)> OpenSupportBundleAsync(CancellationToken cancel) =>
        RequestAsync(new(ControlMethod.SupportBundle),
            BackupRequest.TimeLimit + CommandTimeout, static reply => Open(reply.Backup), cancel);

    /// <summary>Has the agent convert Nginx Proxy Manager's data, and opens the result.</summary>
    public Task<(Stream? Archive, string Failure)> OpenImportAsync(NpmUpload upload, CancellationToken cancel) =>
        RequestAsync(new(ControlMethod.ImportNpm) { Npm = upload },
            BackupRequest.TimeLimit + CommandTimeout, static reply => Open(reply.Backup), cancel);

    private static (Stream? Archive, string Failure) Open(BackupResult? backup) => backup switch
    {
        WrittenArchive archive => Open(archive.Path),
        ArchiveFailure failed => (null, failed.Failure),
        null => (null, "The agent returned no archive."),
    };

    private static (Stream? Archive, string Failure) Open(string file)
    {
        try
        {
            return (File.OpenRead(file), "");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return (null, $"ha-api cannot read the archive in the agent's state directory: {error.Message}");
        }
    }

    // The reply is used while the connection is open: the agent keeps a backup only that long.
    private async Task<T> RequestAsync<T>(
        ControlRequest request, TimeSpan timeout, Func<ControlReply, T> use, CancellationToken cancel)
    {
        // The first use builds the metadata of most contracts, and that time is not the agent's.
        var replyType = HaJson.Default.ControlReply;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(timeout);
        var sent = false;
        try
        {
            await slots.WaitAsync(limit.Token);
            try
            {
                await using var connection = await ControlConnection.OpenAsync(path, limit.Token);
                sent = true;
                await connection.SendAsync(request, limit.Token);
                return use(Checked(await connection.ReceiveAsync(replyType, limit.Token), request));
            }
            finally
            {
                slots.Release();
            }
        }
        catch (Exception error) when (!cancel.IsCancellationRequested && IsConnectionFault(error)
            && error is not AgentUnavailableException) // a rejection counts as a response
        {
            throw sent
                ? new AgentUnavailableException(AgentFault.NoResponse,
                    "The local agent received the request but " + (error is OperationCanceledException
                        ? $"did not respond within {timeout.TotalSeconds:0} s. "
                        : "closed the connection; 'journalctl -u ha-agent' has the cause. ") +
                    "The request may or may not have run.", error)
                : NotRunning(error);
        }
    }

    private AgentUnavailableException NotRunning(Exception error) => new(AgentFault.NotRunning,
        $"Cannot connect to ha-agent on {path} ({Reason(error)}). Start ha-agent, or use another node.", error);

    // Translates connect(2) errors on a Unix socket into actionable text.
    private static string Reason(Exception error) => error switch
    {
        SocketException { SocketErrorCode: SocketError.AddressNotAvailable } => "the socket does not exist",
        SocketException { SocketErrorCode: SocketError.ConnectionRefused } => "connection refused",
        SocketException { SocketErrorCode: SocketError.AccessDenied } =>
            "permission denied: this user must be in the group ha",
        _ => error.Message.TrimEnd('.'),
    };

    private static ControlReply Checked(ControlReply? reply, ControlRequest request)
    {
        if (reply is null) throw new EndOfStreamException("The agent closed the connection without a response.");
        if (reply.Error is { } refusal) throw new AgentUnavailableException(AgentFault.Refused, refusal);
        if (reply.Id != request.Id)
            throw new InvalidDataException($"The agent responded to request {reply.Id} instead of {request.Id}.");
        return reply;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var retry = FirstRetry;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await FollowAsync(() => retry = FirstRetry, stoppingToken);
            }
            catch (Exception error) when (IsConnectionFault(error))
            {
                if (stoppingToken.IsCancellationRequested) return;
                if (state.Connected || retry == FirstRetry) log.AgentLost(path, Reason(error));
            }
            SetState(static now => now with { Connected = false });
            await Task.Delay(retry, clock, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            retry = TimeSpan.FromTicks(Math.Min(retry.Ticks * 2, MaxRetry.Ticks));
        }
    }

    private async Task FollowAsync(Action connected, CancellationToken cancel)
    {
        await using var connection = await ControlConnection.OpenAsync(path, cancel);
        if (lastPushed is not null && (await lastPushed.ReadNextAsync(this, limit: 0, cancel)).State != MarkState.Holds)
        {
            lastPushed = null;
            foreach (var listener in Listeners()) listener.PostGap();
        }
        var request = new ControlRequest(ControlMethod.Subscribe) { After = lastPushed?.Position };
        await connection.SendAsync(request, cancel);
        Checked(await connection.ReceiveAsync(HaJson.Default.ControlReply, cancel), request);
        connected();
        log.AgentConnected(path);
        while (await connection.ReceiveAsync(HaJson.Default.ControlPush, cancel) is { Value: not null } push)
            Apply(push);
        throw new EndOfStreamException("the agent closed the subscription");
    }

    private void Apply(ControlPush push)
    {
        var receivedAt = clock.GetTimestamp();
        if (push is SnapshotPush(var snapshot))
            SetState(now => now with { Connected = true, Snapshot = snapshot, ReceivedAt = receivedAt });
        else if (push is AlivePush(var alive))
            SetState(now => now with { Connected = true, Alive = alive, ReceivedAt = receivedAt },
                quietly: state.Connected);
        else if (push is EntryPush(var entry))
            Publish(entry);
        else if (push is MessagePush(var message))
            foreach (var listener in Listeners()) listener.PostMessage(message);
    }

    private void Publish(JournalEntry entry)
    {
        lastPushed = JournalMark.Of(entry);
        if (entry.Event.Kind is EventKind.ConfigurationAdopted or EventKind.ConfigurationConflict)
            configurationEvents++;
        foreach (var listener in Listeners()) listener.PostEntry(entry);
    }

    private void SetState(Func<AgentState, AgentState> change, bool quietly = false)
    {
        lock (gate)
        {
            var next = change(state);
            if (next == state) return;
            state = next;
        }
        if (quietly) return;
        foreach (var listener in Listeners()) listener.Interrupt();
    }

    private ImmutableArray<AgentListener> Listeners()
    {
        lock (gate) return listeners;
    }

    private static bool IsConnectionFault(Exception error) =>
        error is SocketException or IOException or InvalidDataException or OperationCanceledException
            or AgentUnavailableException;

    public override void Dispose()
    {
        slots.Dispose();
        base.Dispose();
    }
}
