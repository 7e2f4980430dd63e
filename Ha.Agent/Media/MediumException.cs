namespace Ha.Agent.Media;

/// <summary>A medium cannot be opened: which, why, and what to do.</summary>
internal sealed class MediumException : Exception
{
    public MediumException()
    {
    }

    public MediumException(string message) : base(message)
    {
    }

    public MediumException(string message, Exception inner) : base(message, inner)
    {
    }

    public MediumException(string message, int errno) : base(message) => ErrorNumber = errno;

    /// <summary>The errno; 0 if there is none.</summary>
    public int ErrorNumber { get; }
}
