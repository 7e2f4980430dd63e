namespace Ha.Agent.Node.Logging;

/// <summary>The local syslog daemon's datagram socket.</summary>
internal static class SyslogSocket
{
    /// <summary>
    /// Connects for each batch, because a restarted daemon has a new socket, and its old one may still be open.
    /// </summary>
    /// <param name="path">Usually <c>/dev/log</c>.</param>
    /// <param name="messages">Each with its priority.</param>
    /// <param name="timeout">How long the batch waits for a full queue: the kernel holds ten messages or so.</param>
    /// <returns>The error, or null.</returns>
    public static string? Send(string path, IEnumerable<string> messages, TimeSpan timeout)
    {
        var begin = Stopwatch.GetTimestamp();
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
            socket.Blocking = false;
            socket.Connect(new UnixDomainSocketEndPoint(path));
            foreach (var message in messages)
            {
                while (!TrySend(socket, message))
                {
                    var left = timeout - Stopwatch.GetElapsedTime(begin);
                    if (left <= TimeSpan.Zero) return "its queue is full";
                    socket.Poll(left, SelectMode.SelectWrite);
                }
            }

            return null;
        }
        catch (SocketException failure)
        {
            return failure.Message;
        }
    }

    private static bool TrySend(Socket socket, string message)
    {
        socket.Send(Encoding.UTF8.GetBytes(message), SocketFlags.None, out var error);
        return error is SocketError.Success or SocketError.WouldBlock
            ? error == SocketError.Success : throw new SocketException((int)error);
    }
}
