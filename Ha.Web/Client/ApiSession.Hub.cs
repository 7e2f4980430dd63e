using System.Net.WebSockets;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;

namespace Ha.Web.Client;

/// <summary>Streams the messages of an API's hub, and fills gaps from the event history.</summary>
internal sealed partial record ApiSession
{
    private const int MaxPendingMessages = 256;
    private const int HistoryTries = 5;
    private static readonly TimeSpan HistoryPause = TimeSpan.FromSeconds(2);

    /// <summary>Yields the hub's messages and the newest events of the history.</summary>
    public async IAsyncEnumerable<ApiMessage> FollowAsync(
        ApiEndpoint api, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var messages = Channel.CreateBounded<ApiMessage>(MaxPendingMessages);
        var historyWanted = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
        historyWanted.Writer.TryWrite(true);
        await using var hub = BuildHub(api);
        hub.On<ClusterSnapshot>("Snapshot", value => Push(new ApiMessage.SnapshotReceived(value)));
        hub.On<LiveSign>("Alive", value => Push(new ApiMessage.AliveReceived(value)));
        hub.On<JournalEntry>("EventAppended", value => Push(new ApiMessage.EventsReceived([value.Event])));
        hub.On<string>("Resync", _ => historyWanted.Writer.TryWrite(true));
        hub.Closed += error =>
        {
            messages.Writer.TryComplete(error);
            return Task.CompletedTask;
        };

        await hub.StartAsync(cancellationToken);
        using var historyStop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var history = ReadHistoryAsync(api, historyWanted.Reader, messages.Writer, historyStop.Token);
        try
        {
            await foreach (var message in messages.Reader.ReadAllAsync(cancellationToken)) yield return message;
        }
        finally
        {
            await historyStop.CancelAsync();
            await history;
        }

        // A full channel means that this process cannot keep up. Reconnect rather than miss an event silently.
        void Push(ApiMessage message)
        {
            if (!messages.Writer.TryWrite(message))
                messages.Writer.TryComplete(new IOException($"more than {MaxPendingMessages} unread messages"));
        }
    }

    private HubConnection BuildHub(ApiEndpoint api)
    {
        var builder = new HubConnectionBuilder().WithUrl(new Uri(api.Address, "hubs/cluster"), options =>
        {
            options.Transports = HttpTransportType.WebSockets;
            options.SkipNegotiation = true;
            options.WebSocketFactory = (hub, cancellationToken) => ConnectAsync(api, hub.Uri, cancellationToken);
        });
        builder.AddJsonProtocol(options => options.PayloadSerializerOptions = Json);
        return builder.Build();
    }

    // A custom socket shares certificate validation with REST, and exposes the reason for a rejection.
    private async ValueTask<WebSocket> ConnectAsync(ApiEndpoint api, Uri hub, CancellationToken cancellationToken)
    {
        var socket = new ClientWebSocket();
        try
        {
            socket.Options.SetRequestHeader("Authorization", "Bearer " + Token);
            socket.Options.CollectHttpResponseDetails = true;
            socket.Options.KeepAliveInterval = TimeSpan.Zero; // SignalR pings by itself
            await socket.ConnectAsync(hub, api.WebSockets, cancellationToken);
            return socket;
        }
        catch (WebSocketException error) when (socket.HttpStatusCode >= HttpStatusCode.BadRequest)
        {
            var status = socket.HttpStatusCode;
            socket.Dispose();
            throw new ApiException(ApiFault.OfStatus(status, api.Name), error);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Reads the newest events on connecting, and again whenever the hub has dropped some.</summary>
    private async Task ReadHistoryAsync(
        ApiEndpoint api,
        ChannelReader<bool> wanted,
        ChannelWriter<ApiMessage> messages,
        CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var _ in wanted.ReadAllAsync(cancellationToken))
            {
                for (var tries = 1; tries <= HistoryTries; tries++)
                {
                    var read = await ReadAsync<Page<ClusterEvent>>(
                        api, $"api/v1/events?limit={EventList.MaxEvents}", cancellationToken);
                    // A user with a limit gets no events.
                    if (read.Fault is null or { Status: HttpStatusCode.Forbidden })
                    {
                        messages.TryWrite(new ApiMessage.EventsReceived(read.Value?.Items ?? []));
                        break;
                    }

                    await Task.Delay(HistoryPause * tries, cancellationToken);
                }
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The connection that this history belongs to has ended.
        }
    }
}
