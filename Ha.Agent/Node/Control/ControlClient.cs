using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>A connection to the agent, for the command line: blocking, every wait bounded.</summary>
internal sealed class ControlClient : IDisposable
{
    private static readonly TimeSpan ReplyLimit = TimeSpan.FromSeconds(15), CheckLimit = TimeSpan.FromMinutes(2);

    /// <summary>The longest wait that a socket accepts. A subscription has a push every second.</summary>
    private static readonly TimeSpan MaxPoll = TimeSpan.FromMinutes(35);

    private readonly Socket socket;
    private readonly LineBuffer lines = new();
    private readonly string runtimeDirectory;
    private ControlClient? subscription;
    private long lastId;

    private ControlClient(Socket socket, string runtimeDirectory) =>
        (this.socket, this.runtimeDirectory) = (socket, runtimeDirectory);

    /// <exception cref="NotRunningException">No agent responds.</exception>
    /// <exception cref="RequestFailedException">This user lacks permission.</exception>
    public static ControlClient Connect(string runtimeDirectory)
    {
        var path = Path.Combine(runtimeDirectory, ControlProtocol.SocketName);
        if (ControlServer.PathProblem(path) is { } problem) throw new NotRunningException(problem);
        var connection = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            connection.Connect(new UnixDomainSocketEndPoint(path));
            return new ControlClient(connection, runtimeDirectory);
        }
        catch (SocketException e)
        {
            connection.Dispose();
            throw e.SocketErrorCode == SocketError.AccessDenied
                ? new RequestFailedException(
                    $"permission denied for {path}; run as root or as a member of group {ControlAccess.GroupName}")
                : new NotRunningException($"cannot connect to the agent at {path} ({Reason(e)}); "
                    + "run 'systemctl start ha-agent', "
                    + "or pass the --runtime-dir of an agent that was started with 'ha-agent run'");
        }
    }

    // Translates the errors of connect(2) on a Unix socket into their likely cause.
    private static string Reason(SocketException error) => error.SocketErrorCode switch
    {
        SocketError.AddressNotAvailable => "the socket does not exist",
        SocketError.ConnectionRefused => "connection refused",
        _ => error.Message.TrimEnd('.'),
    };

    /// <exception cref="RequestFailedException">The agent rejects the request.</exception>
    /// <exception cref="NotRunningException">The agent has disconnected.</exception>
    public ControlReply Request(ControlRequest request)
    {
        var id = ++lastId;
        Send(ControlLine.Of(request with { Id = id }));
        var limit = request.Method == ControlMethod.Appliance ? ApplyOptions.TimeLimit + CheckLimit
            : request is { Method: ControlMethod.CheckConfiguration } or { Services.Preview: true }
                or { Files.Action: FileAction.Validate } ? CheckLimit : ReplyLimit;
        var line = ReadLine(limit) ??
            throw new RequestFailedException($"the agent did not respond within {limit.TotalSeconds} s");
        var reply = JsonSerializer.Deserialize(line.Span, HaJson.Default.ControlReply) ??
            throw new RequestFailedException("the agent's response is null");
        if (reply.Error is { } error) throw new RequestFailedException(error);
        if (reply.Id != id) throw new RequestFailedException($"the response is for request {reply.Id}, not {id}");
        return reply;
    }

    public ClusterSnapshot ReadSnapshot() => Request(new(ControlMethod.Snapshot)).Snapshot
        ?? throw new RequestFailedException("the agent's response has no snapshot");

    /// <summary>The next push of a subscription; null when none came within the limit.</summary>
    public ControlPush? Next(TimeSpan limit) => ReadLine(limit) is { } line
        ? JsonSerializer.Deserialize(line.Span, HaJson.Default.ControlPush)
        : default(ControlPush?);

    /// <summary>Sends a request to other nodes, and collects responses until all have arrived or the time is over.
    /// </summary>
    public void QueryPeers<T>(PeerMessage request, PeerResponses<T> responses, TimeSpan timeout)
        where T : class
    {
        if (subscription is null)
        {
            subscription = Connect(runtimeDirectory);
            subscription.Request(new(ControlMethod.Subscribe));
        }

        Request(new(ControlMethod.SendToPeers) { Message = request });
        for (var clock = Stopwatch.StartNew(); !responses.IsComplete && timeout - clock.Elapsed is { Ticks: > 0 } left;)
        {
            if (subscription.Next(left) is MessagePush(var message)) responses.Take(message);
        }
    }

    /// <summary>Has a node's API search the request logs of all nodes; null if it does not respond.</summary>
    public RequestLogPage? SearchRequests(string node, RequestLogQuery query, TimeSpan timeout)
    {
        var request = new RequestLogMessage(Guid.NewGuid().ToString("N")) { Query = query, OfAllNodes = true };
        var responses = new PeerResponses<RequestLogPage>([node], PeerTopics.RequestSearch, text =>
            JsonSerializer.Deserialize(text, HaJson.Default.RequestLogMessage) is { } response
            && response.Id == request.Id ? response.Page : null);
        QueryPeers(
            PeerTopics.RequestSearch.Message(JsonSerializer.Serialize(request, HaJson.Default.RequestLogMessage), node),
            responses, timeout);
        return responses.Received.GetValueOrDefault(node);
    }

    /// <summary>Sends one request on a connection of its own.</summary>
    public static ControlReply Request(AgentPaths paths, ControlRequest request)
    {
        using var agent = Connect(paths.RuntimeDirectory);
        return agent.Request(request);
    }

    public static ClusterSnapshot ReadSnapshot(AgentPaths paths)
    {
        using var agent = Connect(paths.RuntimeDirectory);
        return agent.ReadSnapshot();
    }

    /// <summary>Null while the agent is stopped or starting.</summary>
    public static ClusterSnapshot? TryReadSnapshot(AgentPaths paths)
    {
        try
        {
            return ReadSnapshot(paths);
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            return null;
        }
    }

    public static bool IsAgentRunning(AgentPaths paths)
    {
        try
        {
            Connect(paths.RuntimeDirectory).Dispose();
            return true;
        }
        catch (NotRunningException)
        {
            return false;
        }
    }

    public void Dispose()
    {
        subscription?.Dispose();
        socket.Dispose();
    }

    private void Send(byte[] line)
    {
        try
        {
            for (var sent = 0; sent < line.Length;) sent += socket.Send(line.AsSpan(sent));
        }
        catch (SocketException)
        {
            // If the agent rejected the connection, the next read returns the reason.
        }
    }

    private ReadOnlyMemory<byte>? ReadLine(TimeSpan limit)
    {
        ReadOnlyMemory<byte> line;
        while (!lines.TryTake(out line))
        {
            if (lines.IsTooLong) throw new RequestFailedException("the agent sent a line that is too long");
            try
            {
                if (!socket.Poll(limit < MaxPoll ? limit : MaxPoll, SelectMode.SelectRead)) return null;
                var count = socket.Receive(lines.Free.Span);
                if (count == 0) throw new NotRunningException("the agent closed the connection");
                lines.Added(count);
            }
            catch (SocketException e)
            {
                throw new NotRunningException($"lost the connection to the agent: {e.Message}");
            }
        }

        return line;
    }
}

/// <summary>No agent is running: exit code 3.</summary>
internal sealed class NotRunningException(string message) : Exception(message);

/// <summary>The request failed, or the response is invalid: exit code 1.</summary>
internal sealed class RequestFailedException(string message) : Exception(message);
