namespace Ha.Agent.Administration.Provisioning;

/// <summary>A fatal setup error. The message gives the cause and the remedy.</summary>
internal sealed class SetupException(string message) : Exception(message);
