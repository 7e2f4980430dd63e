using System.Net.Sockets;

namespace Ha.Agent.Health;

/// <summary>Whether a TCP port accepts a connection.</summary>
internal sealed class TcpCheck : ICheckKind
{
    public CheckFinding Look(CheckAttempt look)
    {
        var address = IPAddress.Parse(look.Parameter(CheckParameters.Address));
        var port = int.Parse(look.Parameter(CheckParameters.Port), CultureInfo.InvariantCulture);
        using var socket = CheckSocket.Open(look, address, SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(new IPEndPoint(address, port));
        return CheckFinding.Good(CheckResultMessages.TcpCheckConnected());
    }
}
