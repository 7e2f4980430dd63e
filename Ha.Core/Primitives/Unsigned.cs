using System.Numerics;

namespace Ha.Core.Primitives;

/// <summary>Parses decimal digits only. The framework's default also accepts signs and blanks.</summary>
public static class Unsigned
{
    public static bool TryParse<T>(ReadOnlySpan<char> text, out T number) where T : struct, IBinaryInteger<T> =>
        T.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);

    public static T? Parse<T>(ReadOnlySpan<char> text) where T : struct, IBinaryInteger<T> =>
        TryParse(text, out T number) ? number : null;
}
