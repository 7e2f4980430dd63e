namespace Ha.Agent.Programs;

/// <summary>One operation, as an agent class is asked to carry it out.</summary>
/// <param name="Resource">The resource.</param>
/// <param name="Kind">What to do; never <see cref="OperationKind.Announce"/>, which means nothing to programs.</param>
/// <param name="Limit">After this everything that the operation started is killed.</param>
/// <param name="Depth">How thoroughly a monitor looks.</param>
/// <param name="Started">Called with the running program, so that it can be killed from elsewhere.</param>
internal sealed record AgentCall(
    ResourceDefinition Resource, OperationKind Kind, TimeSpan Limit, int Depth, Action<ChildProcess> Started)
    : ProgramCall(Kind, Limit, Started)
{
    /// <summary>Of a probe: the id under which it may run here already; empty: none.</summary>
    public string FormerId { get; init; } = "";

    /// <summary>Another operation as a part of this one: it has what is left of the limit.</summary>
    /// <param name="kind">What to do.</param>
    /// <param name="most">How long it may take at most.</param>
    public AgentCall Part(OperationKind kind, TimeSpan? most = null) =>
        new(Resource, kind, most < Left ? most.Value : Left, 0, Started);
}

/// <summary>A way to control resources: what the word before the first colon of a type means.</summary>
internal interface IAgentClass
{
    /// <summary>Carries out one operation; waits for its end, so not for the loop thread.</summary>
    OperationResult Run(AgentCall call);
}
