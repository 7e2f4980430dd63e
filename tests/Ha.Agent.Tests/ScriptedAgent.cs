using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text.Json;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>A control socket that sends prepared replies in order, and repeats the last one.</summary>
internal sealed class ScriptedAgent : IAsyncDisposable
{
    private readonly Socket listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly CancellationTokenSource stop = new();
    private readonly Task serving;

    public ScriptedAgent(params ControlReply[] replies)
    {
        listener.Bind(new UnixDomainSocketEndPoint(Folder.File(ControlProtocol.SocketName)));
        listener.Listen();
        serving = Task.Run(() => Serve(replies), CancellationToken.None);
    }

    public static ControlReply Succeeded { get; } = Reply(RolloutState.Succeeded);

    public TemporaryFolder Folder { get; } = new();

    public ConcurrentQueue<ControlRequest> Requests { get; } = new();

    public StringWriter Output { get; } = new();

    public StringWriter Errors { get; } = new();

    public RolloutClient Client => new(Folder.Path, Output, Errors) { Wait = true, Timeout = TimeSpan.FromMinutes(1) };

    public static ControlReply Reply(RolloutState state, params RolloutStep[] steps) =>
        new() { Id = 0, Rollout = new() { Id = "r1", Set = "haproxy", State = state, Steps = [.. steps] } };

    public static ControlReply Reply(ChangeRejectionKind kind) =>
        new() { Id = 0, Rejection = new() { Kind = kind, Detail = "the cause" } };

    /// <summary>Runs a command line of <c>ha-agent</c> in a shell, in this agent's directory.</summary>
    public (int Code, string Output, string Error) Run(string arguments, string input = "true") => AgentProgram.Execute(
        "/bin/sh", ["-c", $"{input} | \"$0\" --runtime-dir \"$1\" {arguments}", AgentProgram.Path, Folder.Path],
        Folder.Path);

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => serving);
        foreach (var owned in new IDisposable[] { listener, stop, Folder, Output, Errors }) owned.Dispose();
    }

    private async Task Serve(ControlReply[] replies)
    {
        while (true)
        {
            await using var stream = new NetworkStream(await listener.AcceptAsync(stop.Token), ownsSocket: true);
            using var reader = new StreamReader(stream);
            while (await reader.ReadLineAsync(stop.Token) is { } line)
            {
                var request = JsonSerializer.Deserialize(line, HaJson.Default.ControlRequest)!;
                var reply = replies[Math.Min(Requests.Count, replies.Length - 1)] with { Id = request.Id };
                Requests.Enqueue(request);
                await stream.WriteAsync(ControlLine.Of(reply), stop.Token);
            }
        }
    }
}
