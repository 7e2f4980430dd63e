using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Settings;

/// <summary>Pairs requests to the agents, including this one, with their responses.</summary>
internal sealed class SettingsChannel(
    string node, Func<SendSideMessage, bool> send, Func<SettingsCall, Task<SettingsResponse>> respond)
{
    private const int MaxQueued = 16;

    private readonly ConcurrentDictionary<(string Peer, string Id), TaskCompletionSource<SettingsResponse?>> open = [];
    private int queued;

    /// <summary>Null if the node has not responded in time.</summary>
    public async Task<SettingsResponse?> AskAsync(string peer, SettingsCall call, TimeSpan timeout)
    {
        if (peer == node) return await respond(call);
        var id = Guid.NewGuid().ToString("N");
        var response = open[(peer, id)] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Send(peer, new(id, call));
        await Task.WhenAny(response.Task.WaitAsync(timeout));
        open.TryRemove((peer, id), out _);
        response.TrySetResult(null);
        return await response.Task;
    }

    /// <summary>Called by the loop. A message is dropped while too many are queued.</summary>
    public void Receive(SideMessageReceived message)
    {
        if (Interlocked.Increment(ref queued) > MaxQueued) Interlocked.Decrement(ref queued);
        else _ = Task.Run(() => TakeAsync(message));
    }

    private async Task TakeAsync(SideMessageReceived received)
    {
        try
        {
            if (SettingsJson.Default.SettingsMessage.ParseOrDefault(received.Text) is not { } message) return;
            if (message.Call is { } call) Send(received.Peer, new(message.Id, Response: await respond(call)));
            else open.GetValueOrDefault((received.Peer, message.Id))?.TrySetResult(message.Response);
        }
        finally
        {
            Interlocked.Decrement(ref queued);
        }
    }

    private void Send(string peer, SettingsMessage message) =>
        send(new(peer, PeerTopics.Settings, JsonSerializer.Serialize(message, SettingsJson.Default.SettingsMessage)));
}
