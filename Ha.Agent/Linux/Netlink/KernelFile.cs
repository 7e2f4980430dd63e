using System.Buffers.Text;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// A small file below /proc that is read many times a second without allocating. It belongs to the network namespace
/// of the thread that reads it first.
/// </summary>
internal sealed class KernelFile(string path, int maxBytes) : IDisposable
{
    private readonly byte[] text = new byte[maxBytes];
    private SafeFileHandle? file;

    public static KernelFile TrackedConnections() => new("/proc/sys/net/netfilter/nf_conntrack_count", 32);

    /// <summary>The current content; empty while the file is missing or unreadable.</summary>
    public ReadOnlySpan<byte> Read()
    {
        try
        {
            if (file is null && !File.Exists(path)) return [];
            return text.AsSpan(0, RandomAccess.Read(file ??= File.OpenHandle(path), text, 0));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            // A module that was unloaded and loaded again has a new file.
            Dispose();
            return [];
        }
    }

    /// <summary>The number that the content begins with; 0 if there is none.</summary>
    public long ReadNumber() => Utf8Parser.TryParse(Read(), out long number, out _) ? number : 0;

    public void Dispose()
    {
        file?.Dispose();
        file = null;
    }
}
