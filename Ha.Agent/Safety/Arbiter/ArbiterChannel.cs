using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>One end of the socket between agent and client. It carries short, whole messages.</summary>
/// <param name="descriptor">The socket, which this object owns.</param>
internal sealed unsafe class ArbiterChannel(int descriptor) : IDisposable
{
    /// <summary>The client's end: its standard output.</summary>
    public const int ClientEnd = 1;

    private const int MaxMessageLength = 4096;

    private int socket = descriptor;

    /// <summary>Readable when a message arrives or the peer closes the socket.</summary>
    public int Descriptor => socket;

    /// <summary>Never blocks; false if the message is too long, or the socket is full or closed.</summary>
    public bool Send<T>(T message, JsonTypeInfo<T> shape)
    {
        var text = JsonSerializer.SerializeToUtf8Bytes(message, shape);
        if (text.Length > MaxMessageLength) return false;
        fixed (byte* first = text)
        {
            return Libc.SendTo(socket, first, (nuint)text.Length, Libc.MessageDontWait | Libc.MessageNoSignal, null, 0)
                == text.Length;
        }
    }

    /// <summary>Blocks for the next message; null if the socket is closed or the message is invalid.</summary>
    public T? Receive<T>(JsonTypeInfo<T> shape)
        where T : class
    {
        var buffer = stackalloc byte[MaxMessageLength];
        nint length;
        int errno;
        do
        {
            length = Libc.Read(socket, buffer, MaxMessageLength);
            errno = length < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
        }
        while (errno == Errno.Interrupted);

        if (length <= 0) return null;
        return shape.ParseOrDefault(new ReadOnlySpan<byte>(buffer, (int)length));
    }

    public void Dispose()
    {
        if (socket >= 0) _ = Libc.Close(socket);
        socket = -1;
    }
}
