namespace Ha.Api.Infrastructure.Agent;

/// <summary>The agent is unreachable or did not respond. Middleware turns this into a problem response.</summary>
internal sealed class AgentUnavailableException(AgentFault fault, string message, Exception? inner = null)
    : Exception(message, inner)
{
    public AgentFault Fault { get; } = fault;
}

internal enum AgentFault
{
    /// <summary>No process listens on the socket, so the request was not executed.</summary>
    NotRunning,

    /// <summary>The request was sent without a response, so its outcome is unknown.</summary>
    NoResponse,

    /// <summary>The agent could not parse the request: the two programs are incompatible.</summary>
    Refused,
}
