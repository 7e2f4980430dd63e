namespace Ha.Agent.Node.Loop;

/// <summary>Implements sd_notify: one datagram to <c>$NOTIFY_SOCKET</c>.</summary>
internal static class SystemdNotice
{
    /// <summary>Whether systemd started this process, and starts it again when it fails.</summary>
    public static bool IsSupervised => Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is { Length: > 0 };

    /// <summary>Sends a state such as <c>READY=1</c>. Returns the error; null on success or without systemd.</summary>
    public static string? Send(string state)
    {
        if (Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is not { Length: > 0 } path) return null;
        // A leading @ stands for the zero byte of an abstract address.
        if (path[0] == '@') path = $"\0{path[1..]}";
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
            socket.SendTo(Encoding.UTF8.GetBytes(state), new UnixDomainSocketEndPoint(path));
            return null;
        }
        catch (SocketException e)
        {
            return $"Cannot send '{state}' to systemd at NOTIFY_SOCKET: {e.Message}";
        }
    }
}
