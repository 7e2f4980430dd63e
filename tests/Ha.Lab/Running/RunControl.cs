using System.Net.Sockets;

namespace Ha.Lab.Running;

/// <summary>
/// How <c>./run.sh kill s1</c> reaches the running scenario: one line there, the answer back, on a unix socket.
/// </summary>
internal sealed class RunControl : IDisposable
{
    /// <summary>Begins the response to a command that was rejected.</summary>
    internal const string ErrorPrefix = "error: ";

    private const string SocketName = "control";
    private readonly Socket listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly Func<string, string> carryOut;
    private readonly Thread thread;
    private volatile bool stop;

    internal RunControl(string folder, Func<string, string> carryOut)
    {
        this.carryOut = carryOut;
        listener.Bind(new UnixDomainSocketEndPoint(Path.Combine(folder, SocketName)));
        listener.Listen(4);
        thread = new Thread(Serve) { Name = "control", IsBackground = true };
        thread.Start();
    }

    /// <summary>Folder of the scenario that runs on this machine; null when none does.</summary>
    internal static string? RunningFolder => !Directory.Exists(Hosts.Laboratory.Root) ? null
        : Directory.GetDirectories(Hosts.Laboratory.Root)
            .FirstOrDefault(folder => File.Exists(Path.Combine(folder, SocketName)) && Answers(folder));

    /// <summary>Sends one command and prints the answer.</summary>
    /// <returns>Exit code.</returns>
    internal static int Send(string command)
    {
        if (RunningFolder is not { } folder)
        {
            Console.Error.WriteLine("the demo cluster is not running; start it with ./run.sh in another terminal");
            return 3;
        }
        var response = Exchange(folder, command);
        Console.WriteLine(response);
        return response.StartsWith(ErrorPrefix, StringComparison.Ordinal) ? 4 : 0;
    }

    public void Dispose()
    {
        stop = true;
        listener.Dispose();
        thread.Join();
    }

    private static bool Answers(string folder)
    {
        try
        {
            return Exchange(folder, "ping") == "here";
        }
        catch (Exception e) when (e is SocketException or IOException)
        {
            return false; // left behind by a scenario that was killed
        }
    }

    internal static string Exchange(string folder, string command)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(Path.Combine(folder, SocketName)));
        using var stream = new NetworkStream(socket);
        using var writer = new StreamWriter(stream) { AutoFlush = true };
        using var reader = new StreamReader(stream);
        writer.WriteLine(command);
        return reader.ReadToEnd().TrimEnd();
    }

    private void Serve()
    {
        while (!stop)
        {
            try
            {
                using var client = listener.Accept();
                client.ReceiveTimeout = client.SendTimeout = 2000;
                using var stream = new NetworkStream(client);
                using var reader = new StreamReader(stream);
                using var writer = new StreamWriter(stream) { AutoFlush = true };
                if (reader.ReadLine() is { } command)
                {
                    writer.WriteLine(carryOut(command));
                }
            }
            catch (Exception e) when (e is SocketException or IOException or ObjectDisposedException)
            {
                if (!stop)
                {
                    Console.Error.WriteLine("could not respond to a command: " + e.Message);
                }
            }
        }
    }
}
