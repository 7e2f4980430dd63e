using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Calls this node's ha-api through its private socket, where root has all permissions without a token.
/// </summary>
internal sealed class LocalApi(AgentPaths paths)
{
    private static readonly TimeSpan StartInterval = TimeSpan.FromSeconds(0.25);

    /// <summary>How long to wait for the socket. A playbook may just have restarted ha-api.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(15);

    public T Get<T>(string path, JsonTypeInfo<T> type) => JsonSerializer.Deserialize(Send("GET", path), type)!;

    /// <summary>Sends a REST request, and returns the body of its response.</summary>
    /// <param name="path">The path below <c>/api/v1/</c>, with its query.</param>
    /// <param name="options">Those that have set a field, by its JSON pointer.</param>
    /// <exception cref="CommandException">The response is a problem.</exception>
    public string Send(string method, string path, string? json = null, Dictionary<string, string>? options = null)
    {
        var response = Call(new() { Request = new(method, $"/api/v1/{path}", json) }).Response
            ?? throw new RequestFailedException("ha-api is older than this command; run 'systemctl restart ha-api'");
        if (response.Status < 400) return response.Body;

        var problem = JsonSerializer.Deserialize(response.Body, HaJson.Default.Problem)!;
        throw new CommandException(
            string.Join('\n', problem.Errors.Select(error => Describe(error, options)).DefaultIfEmpty(problem.Detail)),
            response.Status < 500 ? ExitCode.Refused : ExitCode.Failed);
    }

    public ApplianceAnswer Call(ApplianceCall call)
    {
        ControlClient.Connect(paths.RuntimeDirectory).Dispose();
        using var stream = new NetworkStream(Connect(), ownsSocket: true);
        stream.ReadTimeout = stream.WriteTimeout = (int)(2 * ApplyOptions.TimeLimit).TotalMilliseconds;
        try
        {
            JsonSerializer.Serialize(stream, call, HaJson.Default.ApplianceCall);
            stream.Socket.Shutdown(SocketShutdown.Send);
            return JsonSerializer.Deserialize(stream, HaJson.Default.ApplianceAnswer)!;
        }
        catch (Exception error) when (error is IOException or SocketException or JsonException)
        {
            throw new RequestFailedException(
                "ha-api did not respond, so the outcome is unknown; see 'journalctl -u ha-api', and run this again");
        }
    }

    private static string Describe(ProblemError error, Dictionary<string, string>? options) =>
        options?.GetValueOrDefault(error.Pointer) is { } option ? $"{option}: {error.Detail}"
        : error.Pointer is ['/', .. var field] ? $"{field.Replace('/', ' ')}: {error.Detail}" : error.Detail;

    // Without the package, ha-api shares the agent's state directory.
    private Socket Connect()
    {
        var places = new[] { BackupLayout.State, BackupLayout.Api }.Select(state =>
            new BackupLayout(paths).HostPath($"{state}/api/{ApplianceCall.SocketName}"))
            .Take(paths.StateDirectory == AgentPaths.DefaultStateDirectory ? 2 : 1).ToList();
        for (var clock = Stopwatch.StartNew(); ; Thread.Sleep(StartInterval))
        {
            foreach (var path in places.Where(static path => ControlServer.PathProblem(path) is null))
            {
                var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                try
                {
                    socket.Connect(new UnixDomainSocketEndPoint(path));
                    return socket;
                }
                catch (SocketException error)
                {
                    socket.Dispose();
                    if (error.SocketErrorCode == SocketError.AccessDenied)
                        throw new RequestFailedException($"permission denied for {path}; run this as root");
                }
            }

            if (clock.Elapsed >= Patience)
                throw new NotRunningException("this command needs ha-api on this node; run 'systemctl restart ha-api'");
        }
    }
}
