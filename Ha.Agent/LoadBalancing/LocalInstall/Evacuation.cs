using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>Restarts a warm HAProxy without cutting connections, by a short standby of this node.</summary>
/// <param name="execute">Submits a command; returns whether it was accepted.</param>
internal sealed class Evacuation(LocalServices host, Func<OperatorCommand, bool> execute)
{
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromMinutes(1), StartTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns when HAProxy runs again. Does nothing if no other node can take the clients.</summary>
    public void Run(string resource)
    {
        if (host.Configuration().GroupOf(resource) is not { IsClone: true } || !host.Serves(resource)
            || host.Haproxies.Find(resource) is not { } haproxy) return;
        // The expiry ends the standby if this agent fails meanwhile.
        var standby = Command(CommandKind.Standby) with
        {
            Until = DateTimeOffset.UtcNow + DrainTimeout + StartTimeout, StaysMember = true,
        };
        if (!execute(standby)) return;
        Await(DrainTimeout, () => host.Cluster()?.Operations
            .FirstOrDefault(operation => operation.Command?.Id == standby.Id)?.FinishedAt is not null);
        Await(StartTimeout, () => execute(Command(CommandKind.Online)));
        Await(StartTimeout, () => haproxy.IsRunning && host.Runs(resource));
    }

    private static void Await(TimeSpan timeout, Func<bool> condition)
    {
        var deadline = LoopClocks.Monotonic + timeout;
        while (!condition() && LoopClocks.Monotonic < deadline) Thread.Sleep(PollInterval);
    }

    private OperatorCommand Command(CommandKind kind) => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = kind, Node = host.Node, Actor = "ha-agent",
        Reason = "HAProxy restarts once to load the generated services",
    };
}
