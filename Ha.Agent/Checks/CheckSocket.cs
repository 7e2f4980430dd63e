using Ha.Agent.Linux.Sockets;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>Opens a probe's socket, bound as the check specifies.</summary>
internal static class CheckSocket
{
    private const int SocketLevel = 1;
    private const int BindToDevice = 25;

    /// <exception cref="SocketException">The source address is not there.</exception>
    /// <exception cref="IOException">The interface is not there.</exception>
    public static ProbeSocket Open(CheckAttempt attempt, IPAddress address, SocketType type, ProtocolType protocol)
    {
        var opened = new ProbeSocket(address.AddressFamily, type, protocol, attempt.Left);
        try
        {
            if (attempt.Parameter(CheckParameters.Interface) is { Length: > 0 } name) Bind(opened.Socket, name);
            if (attempt.Parameter(CheckParameters.Source) is { Length: > 0 } source)
                opened.Socket.Bind(new IPEndPoint(IPAddress.Parse(source), 0));
            return opened;
        }
        catch (Exception e) when (e is SocketException or IOException)
        {
            opened.Dispose();
            throw;
        }
    }

    private static void Bind(Socket opened, string name)
    {
        try
        {
            opened.SetRawSocketOption(SocketLevel, BindToDevice, Encoding.UTF8.GetBytes(name + "\0"));
        }
        catch (SocketException e)
        {
            // The framework's message does not name the cause.
            throw new IOException(CheckResultMessages.CheckInterfaceMissing(name).Text, e);
        }
    }
}
