using Ha.Agent.Linux.Interop;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// Standard input backed by anonymous memory. Secrets are passed this way because other users can read arguments and
/// the environment, and files persist. The program gets end of file after a text of any length.
/// </summary>
internal sealed class ProgramInput : IDisposable
{
    private readonly SafeFileHandle memory;

    private ProgramInput(SafeFileHandle memory) => this.memory = memory;

    public int Descriptor => (int)memory.DangerousGetHandle();

    /// <exception cref="IOException">The host has no free descriptor or memory.</exception>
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
        // A positional write leaves the file offset at 0 for the reader.
        RandomAccess.Write(created, bytes, 0);
        Array.Clear(bytes);
        return new ProgramInput(created);
    }

    public void Dispose() => memory.Dispose();
}
