using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>A client of the control socket. Requests are served in order; its subscription runs concurrently.</summary>
internal sealed class ControlConnection(Socket socket, ControlPeer peer, ControlSources sources) : IDisposable
{
    private const int DefaultPage = 100;
    private const int MaxActor = 64;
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
                await SendAsync(ControlLine.Of(reply), end.Token);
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
            case ControlMethod.Situation:
                return await SituationReplyAsync(request.Id, cancellation);
            case ControlMethod.Command:
                return await CommandReplyAsync(request, cancellation);
            case ControlMethod.Configuration:
            case ControlMethod.ConfigurationHistory:
            case ControlMethod.ConfigurationDifferences:
            case ControlMethod.ConfigurationConflicts:
                return ConfigurationReplies.Of(request, sources.Node.Configurations);
            case ControlMethod.Haproxy:
                return await HaproxyReplyAsync(request.Id, cancellation);
            case ControlMethod.HaproxyReload:
                if (request.Resource is not { } resource)
                    return Failed(request.Id, "method haproxyReload needs the field resource");
                var failure = await Task.Run(
                    () => sources.Node.ReloadHaproxy(resource, Actor(request.Actor ?? "")), cancellation);
                return new ControlReply { Id = request.Id, Error = failure };
            case ControlMethod.Power:
                if (request.Node is not { } node) return Failed(request.Id, "method power needs the field node");
                return new ControlReply
                {
                    Id = request.Id, Power = await Task.Run(() => sources.Node.QueryFenceDevices(node), cancellation),
                };
            case ControlMethod.SendToPeers:
                return request.Message is not { Topic: not null, Text: not null } message
                    ? Failed(request.Id, "method 'tell' requires the field 'message' with 'topic' and 'text'")
                    : new ControlReply { Id = request.Id, Error = sources.Node.SendToPeers(message) };
            case ControlMethod.Jitter:
                return new ControlReply { Id = request.Id, Jitter = sources.Node.ReadJitter() };
            case ControlMethod.Counters:
                var counters = await sources.Node.ReadCountersAsync(cancellation);
                return new ControlReply { Id = request.Id, Counters = counters };
            case ControlMethod.Drill:
                return request.Drill is { } drill ? DrillReply(request, drill)
                    : Failed(request.Id, "method drill needs the field drill");
            case ControlMethod.Backup:
                return BackupRequest.CheckPassphrase(request.Backup?.Passphrase) is { } invalid
                    ? Failed(request.Id, $"method backup needs the field backup with a passphrase: {invalid}")
                    : await ArchiveReplyAsync(request, () => sources.Backup(request.Backup!.Passphrase), cancellation);
            case ControlMethod.SupportBundle:
                return await ArchiveReplyAsync(request, sources.SupportBundle, cancellation);
            case ControlMethod.PrepareRestart:
                await Task.Run(sources.PrepareRestart, cancellation);
                return new ControlReply { Id = request.Id };
            case ControlMethod.Incidents:
                return Bounded(new ControlReply { Id = request.Id, Incidents = sources.Incidents() }, "the incidents");
            case ControlMethod.AlertSender:
                if (request.AlertSender is not { Receivers: >= 0, Failing.IsDefault: false } sender)
                    return Failed(request.Id, "method alertSender needs the field alertSender");
                sources.ReportAlertSender(sender);
                return new ControlReply { Id = request.Id };
            case ControlMethod.Files:
                return ReplyTo(request, await RunBlockingAsync(sources.Files, request, cancellation));
            case ControlMethod.Services:
                return ReplyTo(request, await RunBlockingAsync(sources.Services, request, cancellation).Unwrap());
            case ControlMethod.Certificates:
                return ReplyTo(request, await RunBlockingAsync(sources.Certificates, request, cancellation));
            case ControlMethod.ResourceAgents:
            case ControlMethod.FenceAgents:
            case ControlMethod.TestFenceDevice:
                return ReplyTo(request, await sources.Agents(request).WaitAsync(cancellation));
            case ControlMethod.Results:
                return Bounded(new ControlReply { Id = request.Id, Results = sources.Node.ResultsOf(request.Resource) },
                    "the output of the operations");
        }

        throw new System.Diagnostics.UnreachableException($"control method {request.Method}");
    }

    private Task<T> RunBlockingAsync<T>(
        Func<ControlRequest, string, T> respond, ControlRequest request, CancellationToken cancellation) =>
        Task.Factory.StartNew(() => respond(request, Actor(request.Actor ?? "")), cancellation,
            TaskCreationOptions.HideScheduler, sources.BlockingRequests);

    private static ControlReply ReplyTo(ControlRequest request, ControlReply reply) =>
        Bounded(reply with { Id = request.Id }, "the response");

    private ControlReply DrillReply(ControlRequest request, DrillRequest drill) =>
        sources.Node.BeginDrill(drill, Actor(request.Actor ?? ""), out var refusal) is { } begun
            ? new ControlReply { Id = request.Id, Drill = begun } : Refused(request, refusal!);

    private async Task<ControlReply> ArchiveReplyAsync(
        ControlRequest request, Func<BackupResult> write, CancellationToken cancellation)
    {
        DeleteArchive();
        var result = await Task.Run(write, cancellation);
        archiveFile = result.Path;
        return new ControlReply { Id = request.Id, Backup = result };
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
            entries = sources.Node.ReadEvents(sources.Position(request.After ?? 0), limit);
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

    private async Task<ControlReply> SituationReplyAsync(long id, CancellationToken cancellation)
    {
        if (await sources.Publication.StateAsync(cancellation) is not { } published)
            return Failed(id, "the heartbeat loop is not responding; see 'ha-agent status'");
        return Bounded(new ControlReply { Id = id, Situation = sources.Node.Describe(published) }, "the state");
    }

    private async Task<ControlReply> HaproxyReplyAsync(long id, CancellationToken cancellation) => Bounded(
        new ControlReply { Id = id, Haproxy = await Task.Run(sources.Node.ReadHaproxy, cancellation) },
        "the state of HAProxy");

    private static ControlReply Bounded(ControlReply reply, string what) =>
        ControlLine.Of(reply).Length <= ControlProtocol.MaxLineBytes ? reply
            : Failed(reply.Id, $"{what} exceeds {ControlProtocol.MaxLineBytes >> 20} MiB");

    private async Task<ControlReply> CommandReplyAsync(ControlRequest request, CancellationToken cancellation)
    {
        if (request.Command is null) return Failed(request.Id, "method command needs the field command");
        // Parsed here and not in the engine, so that client input cannot delay heartbeats.
        var (command, proposed, invalid) =
            await sources.Documents.ReadAsync(sources.Restrict(request.Command), cancellation);
        if (invalid is not null) return Refused(request, invalid);
        var document = proposed?.Reading.Document;
        var findings = document is null ? [] : await sources.Validate(document);
        if (!command.Force && DocumentReplies.Refusal(findings) is { } refusal) return Refused(request, refusal);
        var guard = new ResourceStopGuard(sources.Publication, () => sources.Node.Configurations.History);
        if (await guard.RefuseAsync(command, document, cancellation) is { } stop) return Refused(request, stop);
        try
        {
            // The kernel identifies the actor; the name that the client supplies (the API's user) is appended.
            var response = await sources.Commands.SubmitAsync(
                command with { Actor = Actor(command.Actor) }, proposed, cancellation);
            if (response.Rejection is null) DocumentReplies.Warn(findings, sources.WarnOfDocument);
            return new ControlReply { Id = request.Id, Answer = response };
        }
        catch (TimeoutException)
        {
            return Failed(request.Id,
                "the heartbeat loop did not respond, but the command may still run; see 'ha-agent status'");
        }
    }

    private static ControlReply Refused(ControlRequest request, CommandRejection why) =>
        new() { Id = request.Id, Answer = new CommandAnswer(null, why) };

    private string Actor(string claimed)
    {
        var clean = string.Concat(claimed.Where(static c => !char.IsControl(c))).Trim();
        if (clean.Length > MaxActor) clean = clean[..MaxActor];
        return clean.Length == 0 ? peer.Name : $"{peer.Name} ({clean})";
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
