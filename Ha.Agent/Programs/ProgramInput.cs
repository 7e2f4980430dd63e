using System.Runtime.InteropServices;
using Ha.Agent.Interop;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Programs;

/// <summary>
/// What a program reads on its standard input, in memory that no path leads to: secrets go this way, because arguments
/// and environment can be read by others and files stay. The program finds the end where the text ends, however long.
/// </summary>
internal sealed class ProgramInput : IDisposable
{
    private readonly SafeFileHandle memory;

    private ProgramInput(SafeFileHandle memory) => this.memory = memory;

    /// <summary>The open file.</summary>
    public int Descriptor => (int)memory.DangerousGetHandle();

    /// <summary>Takes a text.</summary>
    /// <exception cref="IOException">This machine lacks what it needs (descriptors, memory).</exception>
    public static ProgramInput Of(string text)
    {
        var descriptor = Libc.CreateMemoryFile("ha-program-input", Libc.MemoryCloseOnExec);
        if (descriptor < 0)
        {
            var errno = Marshal.GetLastPInvokeError();
            throw new IOException($"cannot allocate memory for the input of a process: {Errno.Text(errno)}", errno);
        }

        var created = new SafeFileHandle(descriptor, ownsHandle: true);
        var bytes = Encoding.UTF8.GetBytes(text);
        // Written at a place, so that the program begins to read at the start.
        RandomAccess.Write(created, bytes, 0);
        Array.Clear(bytes);
        return new ProgramInput(created);
    }

    /// <inheritdoc/>
    public void Dispose() => memory.Dispose();
}
