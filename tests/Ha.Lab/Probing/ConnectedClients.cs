using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Probing;

/// <summary>
/// Clients that keep their connection to the virtual address, and ask through it again and again: each says which node
/// answers, and whether its connection was ever cut. A response that announces the end of its connection cuts nothing.
/// </summary>
public sealed class ConnectedClients : IDisposable
{
    private readonly Client[] clients;
    private readonly TimeSpan pause;
    private readonly Func<Socket> connect;
    private volatile bool closed;

    /// <summary>Connects them.</summary>
    /// <param name="lab">Where.</param>
    /// <param name="count">How many.</param>
    /// <param name="pause">How long each waits between an answer and the next question; null: 100 ms.</param>
    /// <param name="address">Which virtual address.</param>
    public ConnectedClients(
        Laboratory lab, int count, TimeSpan? pause = null, string address = Laboratory.VirtualAddress)
    {
        this.pause = pause ?? TimeSpan.FromMilliseconds(100);
        connect = () => NetworkNamespace.Run(lab.Client.Namespace, Connect);
        clients = NetworkNamespace.Run(
            lab.Client.Namespace, () => Enumerable.Range(0, count).Select(_ => new Client(Connect())).ToArray());
        foreach (var client in clients)
        {
            client.Worker = new Thread(() => Ask(client)) { IsBackground = true, Name = "connected client" };
            client.Worker.Start();
        }

        Socket Connect()
        {
            var service = new IPEndPoint(IPAddress.Parse(address), 80);
            var socket = new Socket(service.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            socket.ReceiveTimeout = 30_000;
            socket.Connect(service);
            return socket;
        }
    }

    /// <summary>How many connections were cut.</summary>
    public int Cut => clients.Count(static client => client.Problem is not null);

    /// <summary>Why, of the first.</summary>
    public string Problem => clients.FirstOrDefault(static client => client.Problem is not null)?.Problem ?? "";

    /// <summary>How many answers each has had at least.</summary>
    public int Answers => clients.Min(static client => client.Answers);

    /// <summary>The longest time from a request to its response, or to the end of its connection.</summary>
    public double LongestWaitMs => clients.Max(static client => client.LongestWaitMs);

    /// <summary>Whether each has had a response to a request after an instant, or was cut.</summary>
    public bool HaveEndedWaiting(long since) =>
        Array.TrueForAll(clients, client => client.Problem is not null || client.LastAnsweredRequest > since);

    /// <summary>The nodes that answered last.</summary>
    public IEnumerable<string> Nodes => clients.Select(static client => client.Node).Distinct();

    /// <inheritdoc/>
    public void Dispose()
    {
        closed = true;
        foreach (var client in clients) client.Worker!.Join();
        foreach (var client in clients) client.Socket.Dispose();
    }

    private static string After(byte[] response, int length) =>
        length == 0 ? "" : $" after {Encoding.ASCII.GetString(response, 0, length).Split('\r')[0]}";

    private void Ask(Client client)
    {
        var buffer = new byte[4096];
        // People do not ask in step: hundreds at once would be the longest wait of whoever comes behind them.
        Thread.Sleep(pause * Array.IndexOf(clients, client) / clients.Length);
        while (!closed)
        {
            var sent = LabClock.Now;
            try
            {
                client.Socket.Send("GET / HTTP/1.1\r\nHost: service\r\n\r\n"u8);
                var got = 0;
                while (got == 0 || buffer.AsSpan(0, got).IndexOf("hello\n"u8) < 0)
                {
                    var more = client.Socket.Receive(buffer, got, buffer.Length - got, SocketFlags.None);
                    if (more == 0) throw new IOException($"the connection was closed{After(buffer, got)}");
                    got += more;
                }

                var response = Encoding.ASCII.GetString(buffer, 0, got);
                var at = response.IndexOf("served-by: ", StringComparison.OrdinalIgnoreCase);
                client.Node = at < 0 ? "" : response[(at + 11)..response.IndexOf('\r', at)];
                client.Answers++;
                client.LastAnsweredRequest = sent;
                if (response.Contains("\r\nconnection: close\r\n", StringComparison.OrdinalIgnoreCase))
                {
                    client.Socket.Dispose();
                    client.Socket = connect();
                }
            }
            catch (Exception cut) when (cut is SocketException or IOException)
            {
                client.Problem = cut.Message;
                return;
            }
            finally
            {
                client.LongestWaitMs = Math.Max(client.LongestWaitMs, LabClock.Milliseconds(sent, LabClock.Now));
            }

            Thread.Sleep(pause);
        }
    }

    private sealed class Client(Socket socket)
    {
        public Socket Socket { get; set; } = socket;

        public Thread? Worker { get; set; }

        public double LongestWaitMs { get; set; }

        public long LastAnsweredRequest { get; set; }

        public volatile string? Problem;
        public volatile string Node = "";
        public volatile int Answers;
    }
}
