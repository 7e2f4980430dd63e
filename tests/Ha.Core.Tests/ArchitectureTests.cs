using System.Reflection;
using Ha.Tests;

namespace Ha.Core.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("Ha.Core"), "Ha.Core")
{
    protected override IReadOnlyList<string> Layers =>
    [
        "Contracts", "Primitives", "Catalog", "Policy", "Model", "Configuration", "Protocol", "Driver", "Scheduling",
        "Compatibility", "Monitoring", "Masking", "Appliance",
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
