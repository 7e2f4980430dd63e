using System.Diagnostics;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Ha.Lab;

namespace Ha.Machines.Tests;

/// <summary>
/// Runs programs in a machine, through Debian's qemu-guest-agent: it needs no network, so that every network may be
/// cut. One connection a program.
/// </summary>
/// <param name="path">Socket of the machine's port.</param>
internal sealed class GuestAgent(string path)
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(200);

    /// <summary>Whether the machine runs and has booted so far that programs can be started.</summary>
    public bool Answers()
    {
        try
        {
            using var connection = Connect();
            return true;
        }
        catch (Exception silent) when (silent is IOException or SocketException)
        {
            return false;
        }
    }

    /// <summary>Runs a program to its end, however it ends.</summary>
    /// <exception cref="IOException">The machine does not answer, or not any more.</exception>
    public CommandResult Try(IReadOnlyList<string> command, string? input, TimeSpan limit)
    {
        using var connection = Reach(limit);
        var program = new JsonObject
        {
            ["path"] = command[0],
            ["arg"] = new JsonArray([.. command.Skip(1).Select(static word => JsonValue.Create(word))]),
            ["env"] = new JsonArray("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root",
                "LANG=C.UTF-8"),
            ["capture-output"] = true,
        };
        if (input is not null) program["input-data"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(input));
        var started = connection.Do("guest-exec", program)["pid"]!.GetValue<int>();
        var began = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(began) < limit)
        {
            var state = connection.Do("guest-exec-status", new JsonObject { ["pid"] = started });
            if (state["exited"]!.GetValue<bool>())
            {
                return new(state["exitcode"]?.GetValue<int>() ?? 128 + (state["signal"]?.GetValue<int>() ?? 0),
                    Text(state["out-data"]), Text(state["err-data"]));
            }

            // The machine logs every poll, which takes processor time from the program.
            LabClock.Pause(Between + Stopwatch.GetElapsedTime(began) / 10);
        }

        throw new TimeoutException($"{string.Join(' ', command)}: still running after {limit}");
    }

    private static string Text(JsonNode? data) =>
        data is null ? "" : Encoding.UTF8.GetString(Convert.FromBase64String(data.GetValue<string>()));

    // What is sent while the agent still closes the port for the last connection is lost: it is asked again.
    private Connection Reach(TimeSpan limit)
    {
        var began = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                return Connect();
            }
            catch (IOException) when (Stopwatch.GetElapsedTime(began) < limit)
            {
                LabClock.Pause(Between);
            }
        }
    }

    private Connection Connect()
    {
        var connection = new Connection(path, WaitTimeout);
        try
        {
            connection.Synchronise();
            connection.WaitTimeout = MaxWait;
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private sealed class Connection : IDisposable
    {
        private const byte Delimiter = 0xFF;
        private readonly Socket socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        private readonly NetworkStream stream;

        public Connection(string path, TimeSpan timeout)
        {
            WaitTimeout = timeout;
            socket.Connect(new UnixDomainSocketEndPoint(path));
            stream = new NetworkStream(socket);
        }

        /// <summary>How long an answer may take.</summary>
        public TimeSpan WaitTimeout
        {
            set => socket.ReceiveTimeout = socket.SendTimeout = (int)value.TotalMilliseconds;
        }

        // What an earlier connection left in the port, half a question or half an answer, is passed over.
        public void Synchronise()
        {
            var number = Random.Shared.Next();
            stream.WriteByte(Delimiter);
            Send("guest-sync-delimited", new JsonObject { ["id"] = number });
            while (true)
            {
                while (Next() != Delimiter)
                {
                }

                if (JsonNode.Parse(Line())?["return"]?.GetValue<long>() == number) return;
            }
        }

        public JsonNode Do(string command, JsonObject arguments)
        {
            Send(command, arguments);
            var response = JsonNode.Parse(Line())!;
            return response["return"]
                ?? throw new InvalidOperationException($"{command}: {response["error"]?["desc"]}");
        }

        public void Dispose()
        {
            stream.Dispose();
            socket.Dispose();
        }

        private void Send(string command, JsonObject arguments) => stream.Write(Encoding.UTF8.GetBytes(
            new JsonObject { ["execute"] = command, ["arguments"] = arguments }.ToJsonString() + "\n"));

        private string Line()
        {
            var line = new List<byte>();
            for (var next = Next(); next != '\n'; next = Next()) line.Add(next);
            return Encoding.UTF8.GetString([.. line]);
        }

        private byte Next() => stream.ReadByte() is var next and >= 0
            ? (byte)next : throw new IOException("the machine was switched off");
    }
}
