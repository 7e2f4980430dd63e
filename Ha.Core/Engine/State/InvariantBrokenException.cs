namespace Ha.Core.Engine.State;

/// <summary>The driver must end the process: the cluster tolerates a crash, but not a wrong decision.</summary>
public sealed class InvariantBrokenException(string message) : Exception(message);
