using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Lab.Interop;

namespace Ha.Lab.Probing;

/// <summary>
/// The web server behind HAProxy, on the gateway: says hello to whoever asks, however many others have died half way.
/// <c>/download</c> is a line each tenth of a second, for half a minute. <c>/wait/KEY</c> sends its headers at once,
/// and its body after a request for <c>/release/KEY</c>.
/// </summary>
/// <remarks>
/// The probe never slows down, so a server that falls behind answers only requests that have timed out. One thread with
/// the probe's priority therefore answers the plain requests, and leaves all others to the thread pool.
/// </remarks>
internal static class HelloServer
{
    /// <summary>A request for <c>/wait/KEY</c> is closed after this time.</summary>
    internal static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    private static readonly ConcurrentDictionary<string, TaskCompletionSource> Releases = new();

    /// <summary>The wait for a request, as in nginx. Under packet loss, retransmissions take many seconds.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private const int MaxWaiting = 1024;
    private const int DownloadedLines = 300;
    private static readonly TimeSpan DownloadPause = TimeSpan.FromMilliseconds(100);

    private static readonly byte[] Reply =
        "HTTP/1.1 200 OK\r\nContent-Length: 6\r\nConnection: close\r\n\r\nhello\n"u8.ToArray();

    internal static int Run(string address)
    {
        using var listener = new TcpListener(IPAddress.Parse(address), 80);
        listener.Start(1024);
        listener.Server.Blocking = false;
        _ = Libc.SetPriority(0, 0, ProbeLoop.Niceness);
        Console.WriteLine("ready");
        Serve((int)listener.Server.Handle);
        return 0;
    }

    /// <summary>Serves until the standard input is closed.</summary>
    private static unsafe void Serve(int listener)
    {
        const int FirstClient = 2;
        var fds = stackalloc Libc.PollFd[FirstClient + MaxWaiting];
        var deadlines = new long[FirstClient + MaxWaiting];
        fds[0] = new Libc.PollFd { Fd = 0, Events = Libc.PollIn };
        fds[1] = new Libc.PollFd { Fd = listener };
        for (var count = FirstClient; fds[0].Returned == 0;)
        {
            fds[1].Events = count < deadlines.Length ? Libc.PollIn : (short)0;
            if (Libc.Poll(fds, (nuint)count, timeoutMs: 1000) < 0) continue;
            for (var i = count - 1; i >= FirstClient; i--)
            {
                if (fds[i].Returned != 0) Answer(fds[i].Fd);
                else if (LabClock.Now > deadlines[i]) _ = Libc.Close(fds[i].Fd);
                else continue;
                count--;
                (fds[i], deadlines[i]) = (fds[count], deadlines[count]);
            }

            while (fds[1].Returned != 0 && count < deadlines.Length
                && Libc.Accept(listener, 0, 0, Libc.SockCloexec) is >= 0 and var client)
            {
                fds[count] = new Libc.PollFd { Fd = client, Events = Libc.PollIn };
                deadlines[count++] = LabClock.Now + (long)Limit.TotalNanoseconds;
            }
        }
    }

    /// <summary>Takes over a connection that is readable.</summary>
    private static unsafe void Answer(int client)
    {
        const int BufferBytes = 4096;
        var buffer = stackalloc byte[BufferBytes];
        var length = Libc.Receive(client, buffer, BufferBytes, Libc.MsgPeek | Libc.MsgDontWait);
        var request = new Span<byte>(buffer, (int)Math.Max(0, length));
        if (request.StartsWith("GET / "u8) && request.EndsWith("\r\n\r\n"u8))
        {
            // Unread data would turn the close into a reset.
            _ = Libc.Receive(client, buffer, BufferBytes, Libc.MsgDontWait);
            fixed (byte* reply = Reply) _ = Libc.Send(client, reply, (nuint)Reply.Length, Libc.MsgNoSignal);
        }
        else if (!request.IsEmpty)
        {
            _ = Task.Run(() => AnswerAsync(new Socket(new SafeSocketHandle(client, ownsHandle: true))));
            return;
        }

        _ = Libc.Close(client);
    }

    private static async Task AnswerAsync(Socket client)
    {
        using var socket = client;
        var buffer = new byte[4096];
        try
        {
            using var limit = new CancellationTokenSource(Limit);
            int got = 0, more;
            do
            {
                more = await socket.ReceiveAsync(buffer.AsMemory(got), limit.Token);
                got += more;
            }
            while (more > 0 && got < buffer.Length && buffer.AsSpan(0, got).IndexOf("\r\n\r\n"u8) < 0);
            await RespondAsync(socket, Encoding.ASCII.GetString(buffer, 0, got).Split(' ').ElementAtOrDefault(1) ?? "");
        }
        catch (Exception gone) when (gone is SocketException or OperationCanceledException or TimeoutException)
        {
            await Console.Error.WriteLineAsync("a client disconnected: " + gone.Message);
        }
    }

    private static async Task RespondAsync(Socket socket, string path)
    {
        switch (path.Split('/'))
        {
            case ["", "download"]:
                await SendSlowlyAsync(socket);
                break;
            case ["", "wait", var key]:
                var body = Reply.Length - "hello\n".Length;
                await socket.SendAsync(Reply.AsMemory(0, body));
                await ReleaseOf(key).Task.WaitAsync(MaxWait);
                await socket.SendAsync(Reply.AsMemory(body));
                break;
            case ["", "release", var key]:
                ReleaseOf(key).TrySetResult();
                await socket.SendAsync(Reply);
                break;
            default:
                await socket.SendAsync(Reply);
                break;
        }
    }

    private static TaskCompletionSource ReleaseOf(string key) =>
        Releases.GetOrAdd(key, _ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));

    private static async Task SendSlowlyAsync(Socket socket)
    {
        await socket.SendAsync("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n"u8.ToArray());
        for (var line = 1; line <= DownloadedLines; line++)
        {
            await socket.SendAsync(Encoding.ASCII.GetBytes($"{line} of {DownloadedLines}\n"));
            await Task.Delay(DownloadPause);
        }
    }
}
