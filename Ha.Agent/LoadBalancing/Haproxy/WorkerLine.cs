namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Thread-safe queries to the workers, through the master. The master accepts ten connections, and one whose worker
/// does not respond stays in use even after it is closed. So no new query is sent while one is unanswered, which keeps
/// the socket usable for operators.
/// </summary>
internal sealed class WorkerLine : IDisposable
{
    private readonly Lock gate = new();

    // One for each thread that had asked before the first of them was late.
    private readonly List<Socket> unanswered = [];

    /// <summary>Sends commands to the current worker.</summary>
    public SocketResponse Query(string path, TimeSpan limit, params IEnumerable<string> commands) =>
        Send(path, limit, commands.Select(static command => $"@1 {command}"));

    /// <summary>Sends commands to the worker with a process id.</summary>
    public SocketResponse Query(string path, TimeSpan limit, int worker, params IEnumerable<string> commands) =>
        Send(path, limit, commands.Select(command => $"@!{worker} {command}"));

    public void Dispose() => Release();

    private SocketResponse Send(string path, TimeSpan limit, IEnumerable<string> commands)
    {
        var begin = Stopwatch.GetTimestamp();
        Socket? earlier;
        lock (gate) earlier = unanswered.FirstOrDefault();
        if (earlier is not null)
        {
            if (!IsOver(earlier, limit)) return RuntimeSocket.Late(path, limit);
            Release();
        }

        var left = limit - Stopwatch.GetElapsedTime(begin);
        return RuntimeSocket.Query(path, left > TimeSpan.Zero ? left : TimeSpan.Zero, string.Join(';', commands), Keep);
    }

    private void Keep(Socket late)
    {
        lock (gate) unanswered.Add(late);
    }

    private void Release()
    {
        lock (gate)
        {
            foreach (var one in unanswered) one.Dispose();
            unanswered.Clear();
        }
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
