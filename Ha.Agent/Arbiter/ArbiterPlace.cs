using Ha.Core.Model.Safety;

namespace Ha.Agent.Arbiter;

/// <summary>Who asks the arbiter, and for which cluster.</summary>
/// <param name="Node">Name of this node.</param>
/// <param name="Machine">What tells this machine from another one of the same name.</param>
/// <param name="Nodes">Names of all nodes.</param>
internal sealed record ArbiterPlace(string Node, string Machine, IReadOnlyList<string> Nodes)
{
    /// <summary>What the client must know; null when no arbiter is asked.</summary>
    public ArbiterSettings? Settings(SafetySettings safety) => !safety.HasArbiter ? null : new ArbiterSettings
    {
        Node = Node, Machine = Machine, Endpoints = safety.ArbiterEndpoints,
        // The same on all nodes, in whatever order their files name them.
        Place = EtcdGrant.Folder
            + (safety.ArbiterAccess.Name ?? string.Join('+', Nodes.Order(StringComparer.Ordinal))),
        LeaseMs = (long)safety.ArbiterLease.TotalMilliseconds,
        Authority = safety.ArbiterAccess.Authority,
        Certificate = safety.ArbiterAccess.Certificate,
        Key = safety.ArbiterAccess.Key,
        TimeoutMs = (long?)safety.ArbiterAccess.Timeout?.TotalMilliseconds,
    };
}
