using System.Collections.Immutable;
using System.Net.Sockets;
using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab.Hosts;

namespace Ha.Lab.Clusters;

/// <summary>Asks a node's agent on its control socket, one connection a question.</summary>
public static class ControlClient
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    /// <summary>The agent's present snapshot; null when no agent answers.</summary>
    public static ClusterSnapshot? Snapshot(LabNode node) =>
        Request(node, new ControlRequest { Id = 1, Method = ControlMethod.Snapshot })?.Snapshot;

    /// <summary>The incidents that the agent retains, newest first; empty when no agent responds.</summary>
    public static IReadOnlyList<Incident> Incidents(LabNode node) =>
        Request(node, new ControlRequest { Id = 1, Method = ControlMethod.Incidents })?.Incidents?.Incidents ?? [];

    /// <summary>Every event that the node's journal still has; empty when no agent answers.</summary>
    public static IReadOnlyList<JournalEntry> Events(LabNode node)
    {
        var all = new List<JournalEntry>();
        while (true)
        {
            var page = Request(node, new ControlRequest
            {
                Id = 1,
                Method = ControlMethod.Events,
                After = all.Count == 0 ? 0 : all[^1].Position,
                Limit = ControlProtocol.MaxEventsPage,
            })?.Entries ?? ImmutableArray<JournalEntry>.Empty;
            if (page.IsEmpty)
            {
                return all;
            }
            all.AddRange(page);
        }
    }

    /// <summary>Hands over what the agent tells of its own accord, until the connection ends.</summary>
    public static void Follow(LabNode node, Action<ControlPush> take, CancellationToken stop)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        using var end = stop.Register(socket.Dispose);
        try
        {
            socket.Connect(
                new UnixDomainSocketEndPoint(node.PathOf($"/run/ha-appliance/{ControlProtocol.SocketName}")));
            using var stream = new NetworkStream(socket);
            JsonSerializer.Serialize(
                stream, new ControlRequest { Id = 1, Method = ControlMethod.Subscribe, After = -1 },
                HaJson.Default.ControlRequest);
            stream.WriteByte((byte)'\n');
            using var reader = new StreamReader(stream);
            _ = reader.ReadLine(); // the answer to the request itself
            while (reader.ReadLine() is { } line)
            {
                take(JsonSerializer.Deserialize(line, HaJson.Default.ControlPush));
            }
        }
        catch (Exception e) when (e is SocketException or IOException or ObjectDisposedException)
        {
            // The agent ends or is not there, or nobody wants to hear more.
        }
    }

    /// <summary>Sends a command.</summary>
    public static CommandAnswer Command(LabNode node, OperatorCommand command) =>
        Request(node, new ControlRequest { Id = 1, Method = ControlMethod.Command, Command = command })?.Answer
            ?? throw new InvalidOperationException($"the agent on {node.Name} did not respond to a command");

    /// <summary>Sends any request; null when no agent responds.</summary>
    internal static ControlReply? Request(LabNode node, ControlRequest request)
    {
        var path = node.PathOf($"/run/ha-appliance/{ControlProtocol.SocketName}");
        if (!node.IsRunning || !File.Exists(path))
        {
            return null;
        }
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)
        {
            ReceiveTimeout = (int)Limit.TotalMilliseconds,
            SendTimeout = (int)Limit.TotalMilliseconds,
        };
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(path));
            using var stream = new NetworkStream(socket);
            JsonSerializer.Serialize(stream, request, HaJson.Default.ControlRequest);
            stream.WriteByte((byte)'\n');
            using var reader = new StreamReader(stream);
            return reader.ReadLine() is { } line
                ? JsonSerializer.Deserialize(line, HaJson.Default.ControlReply)
                : null;
        }
        catch (Exception e) when (e is SocketException or IOException)
        {
            return null; // the agent is being killed, frozen or started: asked again by whoever waits
        }
    }
}
