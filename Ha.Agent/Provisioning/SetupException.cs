namespace Ha.Agent.Provisioning;

/// <summary>Setting up cannot go on: what happened, and what to do.</summary>
internal sealed class SetupException(string message) : Exception(message);
