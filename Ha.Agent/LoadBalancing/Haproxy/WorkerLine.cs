namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Thread-safe queries to the workers, through the master. The master accepts ten connections, and one whose worker
/// does not respond stays in use even after it is closed. So after a timeout, no query is sent until that worker has
/// responded to a ping, which keeps the socket usable for operators.
/// </summary>
internal sealed class WorkerLine : IDisposable
{
    private readonly Lock gate = new();

    // Not the late query itself: that may never have been sent, and the master can lose a response.
    private Socket? ping;

    /// <summary>Sends commands to the current worker.</summary>
    public SocketResponse Query(string path, TimeSpan limit, params IEnumerable<string> commands) =>
        Send(path, limit, "@1", commands);

    /// <summary>Sends commands to the worker with a process id.</summary>
    public SocketResponse Query(string path, TimeSpan limit, int worker, params IEnumerable<string> commands) =>
        Send(path, limit, $"@!{worker}", commands);

    /// <summary>Has the current worker's response read in place, because it can be large.</summary>
    public SocketResponse Read(
        string path, TimeSpan limit, IEnumerable<string> commands, Action<ReadOnlySpan<byte>> read) =>
        Send(path, limit, "@1", commands, read);

    public void Dispose() => Release(Volatile.Read(ref ping));

    private SocketResponse Send(string path, TimeSpan limit, string worker, IEnumerable<string> commands,
        Action<ReadOnlySpan<byte>>? read = null)
    {
        var begin = Stopwatch.GetTimestamp();
        if (Volatile.Read(ref ping) is { } earlier)
        {
            if (!IsOver(earlier, limit)) return RuntimeSocket.Late(path, limit);
            Release(earlier);
        }

        var left = limit - Stopwatch.GetElapsedTime(begin);
        var response = RuntimeSocket.QueryMaster(path, left > TimeSpan.Zero ? left : TimeSpan.Zero,
            string.Join(';', commands.Select(command => $"{worker} {command}")), read);
        if (response.IsLate)
        {
            lock (gate) ping ??= RuntimeSocket.TrySend(path, $"{worker} show info");
        }

        return response;
    }

    private void Release(Socket? over)
    {
        lock (gate)
        {
            if (ping == over) ping = null;
        }

        over?.Dispose();
    }

    // Answered at last, or closed by a master that has ended or has another worker.
    private static bool IsOver(Socket earlier, TimeSpan limit)
    {
        try
        {
            return earlier.Poll(limit, SelectMode.SelectRead);
        }
        catch (Exception gone) when (gone is ObjectDisposedException or SocketException)
        {
            return true;
        }
    }
}
