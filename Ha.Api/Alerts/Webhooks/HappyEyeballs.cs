using System.Net;
using System.Net.Sockets;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Connects to the first address that responds (RFC 8305). Attempts are staggered, so a dead address costs only a short
/// delay.
/// </summary>
internal static class HappyEyeballs
{
    private static readonly TimeSpan Head = TimeSpan.FromMilliseconds(250);

    /// <param name="addresses">At least one, the preferred first.</param>
    /// <param name="limit">The timeout for all addresses together.</param>
    /// <exception cref="HttpRequestException">No address responded; the message lists those tried.</exception>
    public static async Task<Socket> ConnectAsync(
        IReadOnlyList<IPAddress> addresses, int port, TimeSpan limit, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(limit);
        var waiting = new Queue<IPAddress>(Alternating(addresses));
        var open = new List<Task<Socket>>();
        var refusal = $"timed out after {limit.TotalSeconds:0.#} s.";
        do
        {
            if (waiting.TryDequeue(out var next)) open.Add(TryAsync(next, port, end.Token));
            Task[] first = waiting.Count > 0 ? [.. open, Task.Delay(Head, end.Token)] : [.. open];
            if (await Task.WhenAny(first) is not Task<Socket> ended) continue;
            open.Remove(ended);
            if (ended.IsCompletedSuccessfully)
            {
                await end.CancelAsync();
                foreach (var late in open) _ = CloseAsync(late);
                return await ended;
            }
            if (ended.Exception?.GetBaseException() is SocketException why) refusal = why.Message;
        }
        while (waiting.Count > 0 || open.Count > 0);

        cancel.ThrowIfCancellationRequested();
        throw new HttpRequestException(
            $"No connection to {string.Join(" or ", addresses.Select(ip => new IPEndPoint(ip, port)))}: {refusal}");
    }

    private static async Task CloseAsync(Task<Socket> late)
    {
        try
        {
            (await late).Dispose();
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            // The attempt is no longer needed.
        }
    }

    private static async Task<Socket> TryAsync(IPAddress address, int port, CancellationToken cancel)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(new IPEndPoint(address, port), cancel);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    // Alternate the address families: if one has no route, all its addresses fail.
    private static IEnumerable<IPAddress> Alternating(IReadOnlyList<IPAddress> addresses)
    {
        var first = addresses.Where(address => address.AddressFamily == addresses[0].AddressFamily).ToList();
        var second = addresses.Where(address => address.AddressFamily != addresses[0].AddressFamily).ToList();
        for (var i = 0; i < Math.Max(first.Count, second.Count); i++)
        {
            if (i < first.Count) yield return first[i];
            if (i < second.Count) yield return second[i];
        }
    }
}
