using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Ends a command with a message on standard error.</summary>
internal sealed class CommandException(string message, int code) : Exception(message)
{
    public int Code { get; } = code;

    /// <summary>The rejection that the message describes, if there is one.</summary>
    public ChangeRejection? Rejection { get; init; }
}
