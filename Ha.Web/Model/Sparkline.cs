using System.Text;

namespace Ha.Web.Model;

/// <summary>The SVG paths of a small chart, in a box of 100 by 100 units. Its scale begins at zero.</summary>
/// <param name="Line">The values, interrupted where there are none.</param>
/// <param name="Area">The area below them.</param>
public sealed record Sparkline(string Line, string Area)
{
    // The margins keep the stroke inside the box.
    private const double Top = 8;
    private const double Bottom = 94;

    public static Sparkline Of(ImmutableArray<double?> values)
    {
        if (values is [var single]) values = [single, single];
        var scale = values.Max() is > 0 and var max ? (Bottom - Top) / max : 0;
        var (line, area) = (new StringBuilder(), new StringBuilder());
        for (var i = 0; i < values.Length; i++)
        {
            if (values[i] is not { } value) continue;
            var (x, y) = (Math.Round(100.0 * i / (values.Length - 1), 1), Math.Round(Bottom - (value * scale), 1));
            if (i == 0 || values[i - 1] is null)
            {
                line.Append($"M{x} {y}");
                area.Append($"M{x} 100");
            }

            line.Append($"L{x} {y}");
            area.Append($"L{x} {y}");
            if (i == values.Length - 1 || values[i + 1] is null) area.Append("V100Z");
        }

        return new(line.ToString(), area.ToString());
    }
}
