using Ha.Core.Policy.Model;

namespace Ha.Core.Tests.Policy;

/// <summary>docs/internals/policy-engine.md names each rule that holds only where Pacemaker is imitated.</summary>
public sealed class PacemakerRulesTests
{
    [Fact]
    public void Table_HasARowForEachRule()
    {
        var rows = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "docs/internals/policy-engine.md"))
            .SkipWhile(line => !line.StartsWith("| rule |", StringComparison.Ordinal)).Skip(2)
            .TakeWhile(line => line.StartsWith('|')).Select(line => line.Split('`')[1]);

        Assert.Equal(typeof(PacemakerRules).GetProperties().Select(rule => rule.Name)
            .Where(name => name != nameof(PacemakerRules.Holds)).Order(StringComparer.Ordinal),
            rows.Order(StringComparer.Ordinal));
    }
}
