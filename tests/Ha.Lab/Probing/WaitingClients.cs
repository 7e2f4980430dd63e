using System.Net.Sockets;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Probing;

/// <summary>
/// Clients of a database on the virtual address that takes every question and never answers: when its node dies they
/// wait, unless somebody tells them.
/// </summary>
public sealed class WaitingClients : IDisposable
{
    private const int Port = 5432;

    private const string Database = """
        import socket
        service = socket.create_server(("", 5432), backlog=1000)
        clients = []
        while True: clients.append(service.accept())
        """;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(1);
    private readonly List<Socket> clients;
    private readonly List<Socket> waiting;

    /// <summary>Starts the database, and has them ask it.</summary>
    /// <param name="active">The node with the address.</param>
    /// <param name="count">How many.</param>
    /// <param name="address">The virtual IP.</param>
    public WaitingClients(LabNode active, int count, string address = Laboratory.VirtualAddress)
    {
        active.StartDaemon("database", "python3", "-c", Database);
        LabClock.WaitUntil(() => active.Try("sh", "-c", $"ss -Hltn sport = :{Port} | grep -q .").ExitCode == 0,
            WaitTimeout, () => "the database is not listening");
        clients = NetworkNamespace.Run(active.Lab.Client.Namespace, () => Enumerable.Range(0, count).Select(_ =>
        {
            var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            client.Connect(address, Port);
            client.Send("select 1"u8);
            return client;
        }).ToList());
        waiting = [.. clients];
    }

    /// <summary>How many know by now that nobody will answer: their connections were reset.</summary>
    public int Told
    {
        get
        {
            waiting.RemoveAll(WasReset);
            return clients.Count - waiting.Count;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => clients.ForEach(static client => client.Dispose());

    private static bool WasReset(Socket client)
    {
        if (!client.Poll(0, SelectMode.SelectRead)) return false;
        try
        {
            client.Receive(new byte[1]);
        }
        catch (SocketException reset) when (reset.SocketErrorCode == SocketError.ConnectionReset)
        {
            return true;
        }

        throw new InvalidOperationException("unexpected response from the stub database");
    }
}
