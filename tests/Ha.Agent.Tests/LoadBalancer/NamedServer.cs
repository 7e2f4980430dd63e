using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>A TCP server on a test host that responds to each message with a text.</summary>
internal sealed class NamedServer(TestHost host, string address, string text) : IDisposable
{
    private TestListener? listener;

    public NamedServer Start()
    {
        listener = host.Run(() => new TestListener(IPEndPoint.Parse(address)));
        listener.Start();
        _ = AcceptAsync(listener);
        return this;
    }

    /// <summary>Refuses new connections, which fails the health check, but keeps the open ones.</summary>
    public void Dispose() => listener?.Dispose();

    private async Task AcceptAsync(TcpListener from)
    {
        while (true) _ = RespondAsync(await from.AcceptSocketAsync());
    }

    private async Task RespondAsync(Socket client)
    {
        using (client)
        {
            while (await client.ReceiveAsync(new byte[1024]) > 0) await client.SendAsync(Encoding.ASCII.GetBytes(text));
        }
    }
}
