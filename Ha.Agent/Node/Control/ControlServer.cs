using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>The control socket (<see cref="ControlProtocol"/>): who may connect, and how many at a time.</summary>
internal sealed class ControlServer : IAsyncDisposable
{
    /// <summary>The limit of rejections being sent at once; further clients are disconnected silently.</summary>
    private const int MaxRefused = 64;

    private const int MaxPathLength = 107;
    private static readonly TimeSpan ListenPause = TimeSpan.FromSeconds(2);
    private const UnixFileMode OwnerAndGroup = PrivateFile.Mode | UnixFileMode.GroupRead | UnixFileMode.GroupWrite;

    private readonly string path;
    private readonly ControlAccess access;
    private readonly ControlSources sources;
    private readonly CancellationTokenSource ending = new();
    private readonly Lock gate = new();
    private readonly List<Task> connections = [];
    private readonly ControlConnectionLimiter places = new();
    private readonly Task accepting;
    private Socket? listener;

    private ControlServer(string path, ControlAccess access, ControlSources sources)
    {
        this.path = path;
        this.access = access;
        this.sources = sources;
        listener = TryListen(out var problem);
        if (problem is not null) sources.Log($"{problem}; retrying, and commands cannot connect until then");
        accepting = AcceptAsync();
    }

    /// <summary>The caller must hold the directory's lock, so an existing socket is stale.</summary>
    /// <exception cref="IOException">The path is too long for a socket.</exception>
    public static ControlServer Start(string runtimeDirectory, ControlAccess access, ControlSources sources)
    {
        var place = Path.Combine(runtimeDirectory, ControlProtocol.SocketName);
        if (PathProblem(place) is { } problem) throw new IOException(problem);
        return new ControlServer(place, access, sources);
    }

    /// <summary>Tolerates an unusable runtime directory, because the cluster does not depend on it.</summary>
    private Socket? TryListen(out string? problem)
    {
        Socket? socket = null;
        try
        {
            File.Delete(path);
            socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            socket.Bind(new UnixDomainSocketEndPoint(path));
            // No client can connect before listen, so the wider mode is never exposed.
            access.Protect(path, OwnerAndGroup, PrivateFile.Mode);
            socket.Listen(ControlConnectionLimiter.MaxConnections);
            problem = null;
            return socket;
        }
        catch (Exception e) when (e is SocketException or IOException or UnauthorizedAccessException)
        {
            socket?.Dispose();
            problem = $"control socket: cannot listen on {path}: {e.Message}";
            return null;
        }
    }

    public static string? PathProblem(string path) => Encoding.UTF8.GetByteCount(path) > MaxPathLength
        ? $"the socket path {path} is longer than {MaxPathLength} bytes; choose a shorter --runtime-dir"
        : null;

    /// <summary>Ends all connections and removes the socket.</summary>
    public async ValueTask DisposeAsync()
    {
        await ending.CancelAsync();
        await accepting;
        Task[] open;
        lock (gate) open = [.. connections];
        await Task.WhenAll(open);
        listener?.Dispose();
        ending.Dispose();
        // The next agent replaces it.
        FileErrors.Ignore(() => File.Delete(path));
    }

    private async Task AcceptAsync()
    {
        while (!ending.IsCancellationRequested)
        {
            try
            {
                if ((listener ??= TryListen(out _)) is not { } open)
                {
                    await Task.Delay(ListenPause, ending.Token);
                    continue;
                }

                var client = await open.AcceptAsync(ending.Token);
                lock (gate)
                {
                    connections.RemoveAll(static task => task.IsCompleted);
                    if (connections.Count < ControlConnectionLimiter.MaxConnections + MaxRefused)
                        connections.Add(ServeAsync(client));
                    else client.Dispose();
                }
            }
            catch (OperationCanceledException)
            {
                return;
            }
            catch (SocketException e)
            {
                // Out of descriptors, or the client aborted; the next accept may succeed.
                if (Shortage.Of(e) == Shortage.OfDescriptors && DescriptorReserve.Release()) continue;
                sources.Log($"control socket: cannot accept a connection: {e.Message}");
                await Task.Delay(TimeSpan.FromSeconds(1), CancellationToken.None);
            }
        }
    }

    private async Task ServeAsync(Socket client)
    {
        // Leaves the accept loop, because the user lookup may be slow.
        await Task.Yield();
        try
        {
            var peer = ControlAccess.PeerOf(client);
            using var connection = new ControlConnection(client, peer, sources);
            if (!access.Allows(client, peer))
            {
                sources.Log($"control socket: denied access to user {peer.Name}");
                await RefuseAsync(client, $"user {peer.Name} may not use the control socket; " +
                    $"run as root or as a member of group {ControlAccess.GroupName}");
            }
            else if (places.Take(peer.Uid) is { } full)
            {
                await RefuseAsync(client, full);
            }
            else
            {
                try
                {
                    await connection.RunAsync(ending.Token);
                }
                finally
                {
                    places.Leave(peer.Uid);
                }
            }
        }
        catch (SocketException)
        {
            // The client disconnected before it was identified.
            client.Dispose();
        }
        catch (Exception e)
        {
            // A bug in one connection must not crash the agent.
            sources.Log($"control connection closed after an internal error: {e}");
            client.Dispose();
        }
    }

    private static async Task RefuseAsync(Socket client, string why)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(1));
        try
        {
            await client.SendAsync(ControlLine.Of(new ControlReply { Id = 0, Error = why }), limit.Token);
        }
        catch (OperationCanceledException)
        {
            // A client that does not read is disconnected silently.
        }
    }
}
