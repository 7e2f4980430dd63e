using System.Net;
using System.Net.Sockets;

namespace Ha.Agent.Tests.Hosts;

/// <summary>
/// A listener whose port is closed when it is disposed. Closing the socket is not enough: a child process that another
/// test is starting keeps a copy of it until its exec.
/// </summary>
internal sealed class TestListener(IPEndPoint address) : TcpListener(address), IDisposable
{
    public new void Dispose()
    {
        if (Active) Server.Shutdown(SocketShutdown.Both);
        Stop();
    }
}
