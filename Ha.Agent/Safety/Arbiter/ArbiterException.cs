namespace Ha.Agent.Safety.Arbiter;

internal sealed class ArbiterException(string message, bool cannotRun = false) : Exception(message)
{
    public bool CannotRun { get; } = cannotRun;
}
