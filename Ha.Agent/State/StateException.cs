namespace Ha.Agent.State;

/// <summary>Persistent state cannot be read or written. The message gives the file, cause and remedy.</summary>
internal sealed class StateException : Exception
{
    public StateException()
    {
    }

    public StateException(string message) : base(message)
    {
    }

    public StateException(string message, Exception inner) : base(message, inner)
    {
    }
}
