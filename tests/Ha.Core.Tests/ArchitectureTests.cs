using System.Reflection;
using Ha.Tests;

namespace Ha.Core.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("Ha.Core"), "Ha.Core")
{
    protected override IReadOnlyList<string> Layers =>
    [
        "Time", "Contracts", "Text", "Findings", "Catalog", "Heartbeat", "Policy", "Health", "Resources", "Safety",
        "Membership", "ClusterConfiguration", "Cib", "Inputs", "Effects", "Messages", "Fencing", "LocalResources",
        "Connectivity", "HeartbeatFiles", "HeartbeatPeer", "Transitions", "Jitter", "Engine", "Verdict", "WhatIf",
        "Drills", "Incidents",
    ];

    [Fact]
    public void Subfolders_FormNoCycle()
    {
        var uses = References.Where(static use => use.From.Namespace != use.To.Namespace)
            .DistinctBy(static use => (use.From.Namespace, use.To.Namespace)).ToList();

        // A reference that no other continues, or that continues no other, is part of no cycle.
        while (uses.FindIndex(use => !uses.Exists(next => next.From.Namespace == use.To.Namespace)
            || !uses.Exists(previous => previous.To.Namespace == use.From.Namespace)) is >= 0 and var free)
            uses.RemoveAt(free);

        Assert.Empty(uses);
    }
}
