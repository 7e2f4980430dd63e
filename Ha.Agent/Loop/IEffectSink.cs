namespace Ha.Agent.Loop;

/// <summary>Executes all effects except datagrams. No member may block.</summary>
internal interface IEffectSink
{
    /// <summary>
    /// Starts operations; each result goes to <see cref="Daemon.ClusterLoop.Completed"/>. The caller reuses the list.
    /// </summary>
    void Run(IReadOnlyList<RunOperation> operations);

    /// <summary>Writes an event to journal and logs.</summary>
    void Append(ClusterEvent happened);

    void Answer(AnswerCommand answer);

    /// <summary>Extends this node's authority to act.</summary>
    void Extend(MonotonicTime until);

    void Store(StoreConfiguration adopted);

    void Store(ClusterIntents intents);

    /// <summary>Parses a configuration, and posts the result.</summary>
    void Read(ReadDocument asked);

    /// <summary>Delivers a message from a component on another node to its local counterpart.</summary>
    void Receive(SideMessageReceived received);

    /// <summary>These virtual IPs must not be here unless they were started.</summary>
    void Guard(ImmutableArray<string> resources);

    /// <summary>This node has met all others since the machine booted.</summary>
    void RememberFullView();

    /// <summary>Runs a health probe, and posts a <see cref="CheckCompleted"/>.</summary>
    void Probe(RunCheck check);

    /// <summary>Calls a fence device; a <see cref="FenceCompleted"/> is posted when it has answered.</summary>
    void Fence(FenceNode fence);

    /// <summary>Queries the arbiter, and always posts an <see cref="ArbiterResponded"/> in time.</summary>
    void Ask(QueryArbiter question);

    /// <summary>Applies the desired server states to an HAProxy.</summary>
    void Apply(ApplyServerIntents wanted);
}
