using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>A client of the control socket. Requests are served in order; its subscription runs concurrently.</summary>
internal sealed class ControlConnection(Socket socket, ControlPeer peer, ControlSources sources) : IDisposable
{
    /// <summary>The methods that read the published state. Features own all others.</summary>
    public static readonly ImmutableArray<ControlMethod> OwnMethods =
        [ControlMethod.Snapshot, ControlMethod.Events, ControlMethod.Subscribe];

    private const int DefaultPage = 100;

    private readonly LineBuffer lines = new();
    private readonly SemaphoreSlim writing = new(1, 1);
    private Task? subscription;
    private bool hasRequested;
    private string? archiveFile;

    /// <summary>Serves the client until it goes away, misbehaves, or the agent ends.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        try
        {
            while (await ReadLineAsync(end.Token) is { } line)
            {
                hasRequested = true;
                var request = ControlLine.Read(line, out var error);
                var reply = request is null ? Failed(0, error) : await RespondAsync(request, end.Token);
                await ReplyAsync(reply, end.Token);
                if (request?.Method == ControlMethod.Subscribe && reply.Error is null)
                    subscription = PushAsync(request.After, end);
            }
        }
        catch (Exception e) when (IsConnectionEnd(e))
        {
            // The client disconnected or timed out, or the agent is stopping, so no reply is possible.
            sources.ConnectionEnded(peer, e);
        }
        finally
        {
            await end.CancelAsync();
            if (subscription is not null) await subscription;
        }
    }

    public void Dispose()
    {
        socket.Dispose();
        writing.Dispose();
        DeleteArchive();
    }

    private static bool IsConnectionEnd(Exception e) =>
        e is SocketException or OperationCanceledException or TimeoutException or ObjectDisposedException
            or StateException;

    private static ControlReply Failed(long id, string error) => new() { Id = id, Error = error };

    private async Task<ControlReply> RespondAsync(ControlRequest request, CancellationToken cancellation)
    {
        switch (request.Method)
        {
            case ControlMethod.Snapshot:
                return await sources.Publication.FreshAsync(cancellation) is { } published
                    ? new ControlReply { Id = request.Id, Snapshot = published.Snapshot }
                    : Failed(request.Id, "the agent is still starting; retry in a second");
            case ControlMethod.Events:
                return EventsReply(request);
            case ControlMethod.Subscribe:
                return subscription is not null
                    ? Failed(request.Id, "this connection already has a subscription; open another connection")
                    : sources.PositionProblem(request.After) is { } problem
                        ? Failed(request.Id, problem)
                        : new ControlReply { Id = request.Id };
            default:
                // An archive is large, so a connection keeps only its latest.
                if (request.Method is ControlMethod.Backup or ControlMethod.SupportBundle or ControlMethod.ImportNpm)
                    DeleteArchive();
                var reply = await sources.Routes.RespondAsync(new(request, peer.Name, cancellation));
                if (reply.Backup is WrittenArchive archive) archiveFile = archive.Path;
                return reply with { Id = request.Id };
        }
    }

    private async Task ReplyAsync(ControlReply reply, CancellationToken cancellation)
    {
        using var line = new PooledBuffer();
        ControlLine.Write(reply, line);
        await SendAsync(line.Written.Length <= ControlProtocol.MaxLineBytes ? line.Written
            : ControlLine.Of(Failed(reply.Id, $"the response exceeds {ControlProtocol.MaxLineBytes >> 20} MiB")),
            cancellation);
    }

    private void DeleteArchive()
    {
        if (archiveFile is not null && FileErrors.Catch(() => File.Delete(archiveFile)) is { } e)
            sources.Log($"the downloaded archive {archiveFile} cannot be deleted: {e.Message}");

        archiveFile = null;
    }

    private ControlReply EventsReply(ControlRequest request)
    {
        var limit = request.Limit ?? DefaultPage;
        if (limit is < 1 or > ControlProtocol.MaxEventsPage)
            return Failed(request.Id, $"limit {limit} is outside the range 1..{ControlProtocol.MaxEventsPage}");
        ImmutableArray<JournalEntry> entries;
        try
        {
            entries = sources.ReadEvents(sources.Position(request.After ?? 0), limit);
        }
        catch (StateException e)
        {
            return Failed(request.Id, e.Message);
        }

        var reply = new ControlReply { Id = request.Id, Entries = entries };
        // Halves the page until it fits the line limit; the client resumes after the last entry.
        while (entries.Length > 1 && ControlLine.Of(reply).Length > ControlProtocol.MaxLineBytes)
        {
            entries = entries[..(entries.Length / 2)];
            reply = reply with { Entries = entries };
        }

        return reply;
    }

    private async Task PushAsync(long? after, CancellationTokenSource end)
    {
        try
        {
            await new Subscription(sources, SendAsync).RunAsync(after, end.Token);
        }
        catch (Exception e) when (IsConnectionEnd(e))
        {
            sources.ConnectionEnded(peer, e);
        }
        finally
        {
            // The reading side ends as well: a client without its pushes must notice.
            await end.CancelAsync();
        }
    }

    private async Task<ReadOnlyMemory<byte>?> ReadLineAsync(CancellationToken cancellation)
    {
        ReadOnlyMemory<byte> line;
        while (!lines.TryTake(out line))
        {
            if (lines.IsTooLong)
            {
                var why = $"the line is longer than {ControlProtocol.MaxLineBytes} bytes; closing the connection";
                await SendAsync(ControlLine.Of(Failed(0, why)), cancellation);
                return null;
            }

            var count = await ReceiveAsync(cancellation);
            if (count == 0) return null;
            lines.Added(count);
        }

        return line;
    }

    // Only the first request has a timeout; afterwards a client may stay idle.
    private async Task<int> ReceiveAsync(CancellationToken cancellation)
    {
        if (hasRequested) return await socket.ReceiveAsync(lines.Free, cancellation);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(sources.FirstRequestLimit);
        try
        {
            return await socket.ReceiveAsync(lines.Free, limit.Token);
        }
        catch (OperationCanceledException e) when (!cancellation.IsCancellationRequested)
        {
            throw new TimeoutException(
                $"closed after {sources.FirstRequestLimit.TotalSeconds} s without a request", e);
        }
    }

    private async Task SendAsync(ReadOnlyMemory<byte> line, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(sources.SendLimit);
        await writing.WaitAsync(limit.Token);
        try
        {
            while (line.Length > 0) line = line[await socket.SendAsync(line, limit.Token)..];
        }
        catch (OperationCanceledException e) when (!cancellation.IsCancellationRequested)
        {
            throw new TimeoutException($"dropped after reading nothing for {sources.SendLimit.TotalSeconds} s", e);
        }
        finally
        {
            writing.Release();
        }
    }
}
