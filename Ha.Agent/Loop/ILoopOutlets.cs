namespace Ha.Agent.Loop;

/// <summary>Where effects go that are not datagrams. None of these may wait.</summary>
internal interface ILoopOutlets
{
    /// <summary>
    /// Begins operations or does them; <see cref="Daemon.ClusterLoop.Completed"/> tells the end of each.
    /// The list is used again afterwards.
    /// </summary>
    void Run(IReadOnlyList<RunOperation> operations);

    /// <summary>Writes an event to journal and logs.</summary>
    void Append(ClusterEvent happened);

    /// <summary>Answers an operator's command.</summary>
    void Answer(AnswerCommand answer);

    /// <summary>This node may act until then.</summary>
    void Extend(MonotonicTime until);

    /// <summary>Keeps an adopted cluster configuration.</summary>
    void Store(StoreConfiguration adopted);

    /// <summary>Keeps what operators want.</summary>
    void Store(ClusterIntents intents);

    /// <summary>Reads a document; what comes of it is posted.</summary>
    void Read(ReadDocument asked);

    /// <summary>A program beside the engine of another node says something to its like here.</summary>
    void Hear(SideMessageReceived told);

    /// <summary>These virtual IPs must not be here unless they were started.</summary>
    void Guard(ImmutableArray<string> resources);

    /// <summary>This node has met all others since the machine booted.</summary>
    void RememberFullView();

    /// <summary>Looks for a health check; a <see cref="CheckCompleted"/> is posted when it has ended.</summary>
    void Look(RunCheck check);

    /// <summary>Calls a fence device; a <see cref="FenceCompleted"/> is posted when it has answered.</summary>
    void Fence(FenceNode fence);

    /// <summary>Asks the arbiter; an <see cref="ArbiterAnswered"/> is posted in time, whatever happens.</summary>
    void Ask(AskArbiter question);

    /// <summary>Tells an HAProxy what operators want of its servers.</summary>
    void Apply(ApplyServerIntents wanted);
}
