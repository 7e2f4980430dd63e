namespace Ha.Agent.Node.State;

/// <summary>Persistent state cannot be read or written. The message gives the file, cause and remedy.</summary>
internal sealed class StateException(string message, Exception? inner = null) : Exception(message, inner);
