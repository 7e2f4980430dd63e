using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Arbiter;

/// <param name="Machine">Distinguishes machines with the same node name.</param>
internal sealed record ArbiterIdentity(string Node, string Machine, IReadOnlyList<string> Nodes)
{
    /// <summary>Null if no arbiter is configured.</summary>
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
        WitnessKey = safety.ArbiterAccess.WitnessKey,
        TimeoutMs = (long?)safety.ArbiterAccess.Timeout?.TotalMilliseconds,
    };
}
