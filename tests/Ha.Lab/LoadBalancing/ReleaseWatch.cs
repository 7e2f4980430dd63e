using System.Collections.Concurrent;
using System.ComponentModel;
using System.Net;
using System.Net.Sockets;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.LoadBalancing;

/// <summary>Records each value of <see cref="SiteResponse.ReleaseHeader"/> that a host gets from an address.</summary>
internal sealed class ReleaseWatch : IDisposable
{
    private const string Prefix = SiteResponse.ReleaseHeader + ": ";
    private const int TimeoutMs = 500;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(25);

    private readonly ConcurrentDictionary<string, bool> seen = new();
    private readonly Thread thread;
    private volatile string? latest;
    private volatile bool isStopped;

    internal ReleaseWatch(LabHost from, string address, int port)
    {
        From = from;
        var target = new IPEndPoint(IPAddress.Parse(address), port);
        thread = new Thread(() =>
        {
            while (!isStopped)
            {
                var release = Request(target);
                if (release is not null) seen[release] = true;
                latest = release;
                LabClock.Pause(Interval);
            }
        }) { Name = "release watch", IsBackground = true };
        thread.Start();
    }

    internal LabHost From { get; }

    internal IEnumerable<string> Seen => seen.Keys;

    /// <summary>The value in the last response; null if the last request failed.</summary>
    internal string? Latest => latest;

    public void Dispose()
    {
        isStopped = true;
        thread.Join();
    }

    private string? Request(IPEndPoint target)
    {
        try
        {
            using var socket = NetworkNamespace.Run(From.Namespace,
                () => new Socket(target.AddressFamily, SocketType.Stream, ProtocolType.Tcp));
            // On Linux, the send timeout also limits a connect.
            socket.SendTimeout = socket.ReceiveTimeout = TimeoutMs;
            socket.Connect(target);
            socket.Send("GET /health HTTP/1.0\r\n\r\n"u8);
            using var reader = new StreamReader(new NetworkStream(socket));
            return reader.ReadToEnd().Split("\r\n")
                .FirstOrDefault(line => line.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase))?[Prefix.Length..];
        }
        catch (Exception e) when (e is Win32Exception or IOException)
        {
            return null; // The host or its HAProxy is down.
        }
    }
}
