using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Ha.Core.Engine.State;

/// <summary>Assertions that stay on in release builds. They allocate nothing while they hold.</summary>
internal static class Invariant
{
    public static void Holds([DoesNotReturnIf(false)] bool condition,
        [CallerArgumentExpression(nameof(condition))] string expression = "", [CallerMemberName] string member = "")
    {
        if (!condition) throw new InvariantBrokenException($"{member} requires {expression}");
    }

    public static T NotNull<T>(T? value,
        [CallerArgumentExpression(nameof(value))] string expression = "", [CallerMemberName] string member = "")
        where T : class => value ?? throw new InvariantBrokenException($"{member} requires {expression}");
}
