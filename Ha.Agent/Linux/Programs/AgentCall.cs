using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Linux.Programs;

/// <summary>One operation for an agent class to run.</summary>
/// <param name="Kind">Never <see cref="OperationKind.Announce"/>, which does not apply to scripts.</param>
/// <param name="Limit">After this everything that the operation started is killed.</param>
/// <param name="Depth">The check level of a monitor.</param>
/// <param name="Started">Called with the running program, so that it can be killed from elsewhere.</param>
internal sealed record AgentCall(
    ResourceDefinition Resource, OperationKind Kind, TimeSpan Limit, int Depth, Action<ChildProcess> Started)
    : ProgramCall(Kind, Limit, Started)
{
    /// <summary>For a probe: an id under which the resource may already run here, or empty.</summary>
    public string FormerId { get; init; } = "";

    /// <summary>A sub-operation that gets the remaining time.</summary>
    public AgentCall Part(OperationKind kind, TimeSpan? max = null) =>
        new(Resource, kind, max < Left ? max.Value : Left, 0, Started);
}

/// <summary>Controls the resources of one class: the part of a type before the first colon.</summary>
internal interface IAgentClass
{
    /// <summary>Blocks until the operation ends; do not call on the loop thread.</summary>
    OperationResult Run(AgentCall call);
}
