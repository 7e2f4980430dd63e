using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Ha.Lab;

namespace Ha.Machines.Tests;

/// <summary>Something that happened to a machine, as its emulator says: <c>RESET</c>, <c>WATCHDOG</c>.</summary>
/// <param name="At">When it was read, <see cref="LabClock"/>: never before it happened.</param>
/// <param name="Name">Its name.</param>
internal sealed record MachineEvent(long At, string Name);

/// <summary>The monitor connection (QMP) of one emulator: commands, and events in their order.</summary>
internal sealed class MachineMonitor : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly Socket socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly NetworkStream stream;
    private readonly BlockingCollection<JsonNode> responses = [];
    private readonly Lock gate = new();
    private readonly List<MachineEvent> events = [];

    public MachineMonitor(string path)
    {
        socket.Connect(new UnixDomainSocketEndPoint(path));
        stream = new NetworkStream(socket);
        new Thread(Read) { IsBackground = true, Name = "machine monitor" }.Start();
        Do("qmp_capabilities");
    }

    /// <summary>All events since the machine was switched on.</summary>
    public IReadOnlyList<MachineEvent> Events
    {
        get
        {
            lock (gate) return [.. events];
        }
    }

    /// <summary>Carries out a command and returns its answer.</summary>
    public JsonNode? Do(string command, JsonObject? arguments = null)
    {
        var text = new JsonObject { ["execute"] = command, ["arguments"] = arguments ?? [] }.ToJsonString();
        stream.Write(System.Text.Encoding.UTF8.GetBytes(text + "\n"));
        if (!responses.TryTake(out var response, Limit)) throw new TimeoutException($"no answer to {command}");
        return response["error"] is { } error
            ? throw new InvalidOperationException($"{command}: {error["desc"]}")
            : response["return"];
    }

    public void Dispose()
    {
        stream.Dispose();
        socket.Dispose();
    }

    private void Read()
    {
        try
        {
            using var reader = new StreamReader(stream);
            while (reader.ReadLine() is { } line)
            {
                var message = JsonNode.Parse(line)!;
                if (message["event"] is { } name)
                    lock (gate) events.Add(new(LabClock.Now, name.GetValue<string>()));
                else if (message["QMP"] is null) responses.Add(message);
            }
        }
        catch (Exception ended) when (ended is IOException or ObjectDisposedException)
        {
            // The machine was switched off.
        }
    }
}
