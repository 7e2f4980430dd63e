using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.Media;

/// <summary>A medium cannot be opened: which, why, and what to do.</summary>
internal sealed class MediumException(string message, int errno = Errno.None) : Exception(message)
{
    public int ErrorNumber => errno;
}
