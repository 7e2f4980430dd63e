using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Programs;

/// <param name="Started">Its start time in clock ticks, which distinguishes processes with the same id.</param>
internal sealed record ProcessStatus(int Id, int Parent, int Group, long Started)
{
    /// <summary>Reads a process; null if it has ended, even if its parent has not collected it yet.</summary>
    /// <exception cref="IOException">The host has no free descriptor or memory.</exception>
    public static ProcessStatus? Read(int id)
    {
        Span<byte> buffer = stackalloc byte[1024];
        try
        {
            using var file = File.OpenHandle(string.Create(CultureInfo.InvariantCulture, $"/proc/{id}/stat"));
            var text = Encoding.ASCII.GetString(buffer[..RandomAccess.Read(file, buffer, 0)]);
            // The name before these fields may contain spaces and parentheses.
            var fields = text[(text.LastIndexOf(')') + 1)..].Split(' ', 22);
            long Number(int at) => long.Parse(fields[at], CultureInfo.InvariantCulture);
            return fields.Length < 22 || fields[1] is "Z" or "X" ? null
                : new(id, (int)Number(2), (int)Number(3), Number(20));
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException && Shortage.Of(gone) is null)
        {
            return null;
        }
    }

    /// <summary>Sends a signal, unless the id belongs to another process by now.</summary>
    public void Signal(int signal)
    {
        var descriptor = Libc.OpenProcess(Id);
        if (descriptor < 0) return;
        try
        {
            if (Read(Id)?.Started == Started) _ = Libc.SendSignal(descriptor, signal);
        }
        finally
        {
            _ = Libc.Close(descriptor);
        }
    }
}
