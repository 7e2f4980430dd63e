using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>Whether a TCP port accepts a connection.</summary>
internal sealed class TcpCheck : ICheckKind
{
    public CheckFinding Probe(CheckAttempt attempt)
    {
        var address = IPAddress.Parse(attempt.Parameter(CheckParameters.Address));
        var port = int.Parse(attempt.Parameter(CheckParameters.Port), CultureInfo.InvariantCulture);
        using var socket = CheckSocket.Open(attempt, address, SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(new IPEndPoint(address, port));
        return CheckFinding.Good(CheckResultMessages.TcpCheckConnected());
    }
}
