using Ha.Core.Catalog;

namespace Ha.Core.Driver;

public enum ServerProgress
{
    Pending = 0,

    /// <summary>The servers of a drain have no connections, but persistent clients could still reach them.</summary>
    Idle = 1,
    Done = 2,
    Failed = 3,
}

/// <summary>On the coordinator: what the HAProxies of all members show of a running change of servers.</summary>
public sealed class ServerChangeObserved(string operation, ServerProgress progress, Message detail) : ClusterInput
{
    public string Operation { get; } = operation;

    public ServerProgress Progress { get; } = progress;

    /// <summary>The result, or what is still missing.</summary>
    public Message Detail { get; } = detail;
}
