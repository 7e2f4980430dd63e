using System.Net;
using System.Net.Sockets;
using Ha.Agent.Programs;

namespace Ha.Agent.Health;

/// <summary>
/// Whether an HTTP server gives the right answer. TLS is never spoken in the agent itself: an https URL is looked at
/// by a short-lived process of the same program (<see cref="TlsProbe"/>, docs/health.md).
/// </summary>
/// <param name="environment">What that process gets.</param>
/// <param name="programs">Runs it.</param>
/// <param name="agent">Path of this program.</param>
internal sealed class HttpCheck(ScriptEnvironment environment, ProgramRun programs, string agent) : ICheckKind
{
    /// <inheritdoc/>
    public CheckFinding Look(CheckAttempt look)
    {
        var url = new Uri(look.Parameter(CheckParameters.Url));
        return url.Scheme == Uri.UriSchemeHttps ? LookApart(look)
            : Look(look, url, static socket => new HttpPipe(socket.Send, socket.Receive));
    }

    /// <summary>Asks, over whatever the connection is wrapped in.</summary>
    /// <param name="look">The look.</param>
    /// <param name="url">What is asked for.</param>
    /// <param name="wrap">How bytes are sent and received.</param>
    public static CheckFinding Look(CheckAttempt look, Uri url, Func<CheckSocket, HttpPipe> wrap)
    {
        var address = IPAddress.Parse(look.Parameter(CheckParameters.Address, url.IdnHost));
        using var socket = CheckSocket.Open(look, address, SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(new IPEndPoint(address, url.Port));
        using var pipe = wrap(socket);
        pipe.Send(Encoding.ASCII.GetBytes($"GET {url.PathAndQuery} HTTP/1.1\r\nHost: {Host(url)}\r\n"
            + "User-Agent: ha-agent\r\nAccept: */*\r\nConnection: close\r\n\r\n"));
        var wanted = look.Parameter(CheckParameters.Contains);
        var answer = HttpAnswer.Read(pipe.Receive, wanted.Length > 0);
        if (!answer.Problem.IsNone) return CheckFinding.Bad(answer.Problem);
        var status = CheckResultMessages.HttpCheckStatus(answer.Status, answer.Reason.TrimEnd());
        var good = StatusRanges.TryParse(look.Parameter(CheckParameters.Status, CheckParameters.DefaultStatus))!;
        if (!good.Contains(answer.Status)) return CheckFinding.Bad(status);
        return wanted.Length == 0 || answer.Body.AsSpan().IndexOf(Encoding.UTF8.GetBytes(wanted)) >= 0
            ? CheckFinding.Good(status) : CheckFinding.Bad(CheckResultMessages.HttpCheckTextMissing(status, wanted));
    }

    private static string Host(Uri url)
    {
        var host = url.HostNameType == UriHostNameType.IPv6 ? $"[{url.IdnHost}]" : url.IdnHost;
        return url.IsDefaultPort ? host : $"{host}:{url.Port.ToString(CultureInfo.InvariantCulture)}";
    }

    private CheckFinding LookApart(CheckAttempt look)
    {
        string[] parameters =
            [.. look.Check.Parameters.SelectMany(static one => (string[])["--set", $"{one.Key}={one.Value}"])];
        string[] timeout = ["--within", ((long)look.Left.TotalMilliseconds).ToString(CultureInfo.InvariantCulture)];
        // In a home directory other programs leave certificates that the server does not send.
        string[] variables =
        [
            .. environment.Variables.Where(static one => !one.StartsWith("HOME=", StringComparison.Ordinal)),
            "HOME=/nonexistent",
        ];
        var end = programs.Run(ExecCheck.Call(look), agent, ["look", .. timeout, .. parameters], variables, "look");
        if (end.Failure is not { } failure) return new CheckFinding(end.Code == 0, end.Output);
        ProbeNotRunException.ThrowIfWaiting(failure.WaitsFor);
        return failure.Outcome == OperationOutcome.TimedOut ? look.TimedOut : CheckFinding.Bad(failure.Output);
    }
}

/// <summary>How bytes of a request and its answer travel.</summary>
/// <param name="Send">Sends all.</param>
/// <param name="Receive">Receives some; 0: the other side has ended.</param>
internal sealed record HttpPipe(HttpPipe.Sender Send, HttpPipe.Receiver Receive) : IDisposable
{
    /// <summary>Sends all.</summary>
    public delegate void Sender(ReadOnlySpan<byte> bytes);

    /// <summary>Receives some.</summary>
    public delegate int Receiver(Span<byte> buffer);

    /// <summary>Closes what is around the connection; null: nothing.</summary>
    public IDisposable? Around { get; init; }

    /// <inheritdoc/>
    public void Dispose() => Around?.Dispose();
}
