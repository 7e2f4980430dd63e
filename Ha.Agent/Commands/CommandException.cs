namespace Ha.Agent.Commands;

/// <summary>Ends a command with a message on standard error.</summary>
/// <param name="message">The cause and the remedy.</param>
/// <param name="code">The <see cref="Hosting.ExitCode"/>.</param>
internal sealed class CommandException(string message, int code) : Exception(message)
{
    public int Code { get; } = code;
}
