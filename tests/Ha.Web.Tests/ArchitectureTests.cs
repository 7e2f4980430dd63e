using System.Reflection;
using Ha.Tests;

namespace Ha.Web.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("ha-web"), "Ha.Web")
{
    protected override IReadOnlyList<string> Layers =>
    [
        "Client", "Model", "Security", "Activation", "Components",
    ];
}
