using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Lab;
using Ha.Lab.Interop;

namespace Ha.Machines.Tests;

/// <summary>
/// A web server behind the director, in a network namespace of its own on one of the rack's bridges. It responds to
/// every request with "fine" and its address, and keeps the connection open.
/// </summary>
internal sealed class RealServer : IDisposable
{
    /// <summary>The port of every real server.</summary>
    public const int Port = 8081;

    // It keeps the namespace, and ends when its standard input closes, however the test ends.
    private readonly Process holder = Command.Start(["unshare", "--net", "sh", "-c", "echo; exec cat"]);
    private TcpListener? listener;
    private UdpClient? datagrams;

    /// <summary>Connects the server to a bridge, runs a shell script in its namespace, and starts it.</summary>
    public RealServer(Rack rack, string bridge, string address, string setup)
    {
        Address = address;
        holder.StandardOutput.ReadLine();
        Command.Run(["nsenter", $"--net={rack.Network}", "ip", "-batch", "-"], $"""
            link add real{holder.Id} type veth peer name eth0 netns {holder.Id}
            link set real{holder.Id} master {bridge} up

            """);
        Command.Run(["nsenter", $"--net={Network}", "sh", "-ec",
            $"ip link set lo up; ip link set eth0 up; ip address add {address}/24 dev eth0; {setup}"]);
        Start();
    }

    /// <summary>The server's own address.</summary>
    public string Address { get; }

    private string Network => $"/proc/{holder.Id}/ns/net";

    /// <summary>Accepts connections.</summary>
    public void Start()
    {
        listener = NetworkNamespace.Run(Network, static () => new TcpListener(IPAddress.Any, Port));
        listener.Start();
        _ = AcceptAsync(listener);
        // With direct routing, a response must come from the virtual IP, which is then on the loopback interface.
        var local =
            Command.Run(["nsenter", $"--net={Network}", "ip", "-4", "-br", "address", "show", "lo", "scope", "global"])
            .Split([' ', '/'], StringSplitOptions.RemoveEmptyEntries).ElementAtOrDefault(2) ?? Address;
        datagrams = NetworkNamespace.Run(Network, () => new UdpClient(new IPEndPoint(IPAddress.Parse(local), Port)));
        _ = EchoAsync(datagrams);
    }

    /// <summary>Refuses new connections.</summary>
    public void Stop()
    {
        listener?.Dispose();
        datagrams?.Dispose();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Stop();
        holder.StandardInput.Close();
        holder.WaitForExit();
        holder.Dispose();
    }

    // The loops end with an exception when their socket is closed.
    private async Task AcceptAsync(TcpListener from)
    {
        while (true) _ = RespondAsync(await from.AcceptSocketAsync());
    }

    private async Task EchoAsync(UdpClient socket)
    {
        while (true)
            await socket.SendAsync(Encoding.ASCII.GetBytes(Address), (await socket.ReceiveAsync()).RemoteEndPoint);
    }

    private async Task RespondAsync(Socket socket)
    {
        using var requests = new StreamReader(new NetworkStream(socket, ownsSocket: true));
        var body = $"fine {Address}\n";
        var response = Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nContent-Length: {body.Length}\r\n\r\n{body}");
        while (await requests.ReadLineAsync() is { } line)
            if (line.Length == 0) await socket.SendAsync(response);
    }
}
