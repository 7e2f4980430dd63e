using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Sockets;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>
/// Checks an HTTP response. The agent never runs TLS itself: a short-lived child process probes https URLs (<see
/// cref="TlsProbe"/>, docs/internals/check-evaluation.md).
/// </summary>
internal sealed class HttpCheck(ScriptEnvironment environment, ProgramRun programs, string agent) : ICheckKind
{
    public CheckFinding Probe(CheckAttempt attempt)
    {
        var url = new Uri(attempt.Parameter(CheckParameters.Url));
        return url.Scheme == Uri.UriSchemeHttps ? ProbeInChildProcess(attempt)
            : Probe(attempt, url, static socket => new HttpPipe(socket.Send, socket.Receive));
    }

    public static CheckFinding Probe(CheckAttempt attempt, Uri url, Func<ProbeSocket, HttpPipe> wrap)
    {
        var address = IPAddress.Parse(attempt.Parameter(CheckParameters.Address, url.IdnHost));
        using var socket = CheckSocket.Open(attempt, address, SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(new IPEndPoint(address, url.Port));
        using var pipe = wrap(socket);
        pipe.Send(Encoding.ASCII.GetBytes(HttpText.Request(Host(url), url.PathAndQuery)));
        var wanted = attempt.Parameter(CheckParameters.Contains);
        var response = HttpCheckResponse.Read(pipe.Receive, wanted.Length > 0);
        if (!response.Problem.IsNone) return CheckFinding.Bad(response.Problem);
        var status = CheckResultMessages.HttpCheckStatus(response.Status, response.Reason.TrimEnd());
        var good = StatusRanges.TryParse(attempt.Parameter(CheckParameters.Status, CheckParameters.DefaultStatus))!;
        if (!good.Contains(response.Status)) return CheckFinding.Bad(status);
        return wanted.Length == 0 || response.Body.AsSpan().IndexOf(Encoding.UTF8.GetBytes(wanted)) >= 0
            ? CheckFinding.Good(status) : CheckFinding.Bad(CheckResultMessages.HttpCheckTextMissing(status, wanted));
    }

    private static string Host(Uri url)
    {
        var host = url.HostNameType == UriHostNameType.IPv6 ? $"[{url.IdnHost}]" : url.IdnHost;
        return url.IsDefaultPort ? host : $"{host}:{url.Port.ToString(CultureInfo.InvariantCulture)}";
    }

    private CheckFinding ProbeInChildProcess(CheckAttempt attempt)
    {
        string[] parameters =
            [.. attempt.Check.Parameters.SelectMany(static pair => (string[])["--set", $"{pair.Key}={pair.Value}"])];
        string[] timeout = ["--within", ((long)attempt.Left.TotalMilliseconds).ToString(CultureInfo.InvariantCulture)];
        // In a home directory other programs leave certificates that the server does not send.
        string[] variables =
        [
            .. environment.Variables.Where(static one => !one.StartsWith("HOME=", StringComparison.Ordinal)),
            "HOME=/nonexistent",
        ];
        var end = programs.Run(ExecCheck.Call(attempt), agent, ["look", .. timeout, .. parameters], variables, "look");
        if (end.Failure is not { } failure) return new CheckFinding(end.Code == 0, end.Output);
        ProbeNotRunException.ThrowIfWaiting(failure.WaitsFor);
        return failure.Outcome == OperationOutcome.TimedOut ? attempt.TimedOut : CheckFinding.Bad(failure.Output);
    }
}

/// <summary>The transport of a request and its response.</summary>
/// <param name="Receive">Returns 0 when the peer has closed the connection.</param>
internal sealed record HttpPipe(HttpPipe.Sender Send, HttpPipe.Receiver Receive) : IDisposable
{
    public delegate void Sender(ReadOnlySpan<byte> bytes);

    public delegate int Receiver(Span<byte> buffer);

    /// <summary>The connection's wrapper, disposed of with the pipe.</summary>
    public IDisposable? Around { get; init; }

    public void Dispose() => Around?.Dispose();
}
