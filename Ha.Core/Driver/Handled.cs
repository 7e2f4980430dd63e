namespace Ha.Core.Driver;

/// <summary>
/// The value of a switch expression that dispatches inputs or effects. Only an expression fails the build when a case
/// is missing, and each of its arms needs a value.
/// </summary>
/// <remarks>A handler may be allocated, so the arms that each heartbeat takes call theirs directly.</remarks>
public readonly struct Handled
{
    public static Handled By(Action handler)
    {
        handler();
        return default;
    }

    public static Handled By<T>(Action<T> handler, T argument)
    {
        handler(argument);
        return default;
    }
}
