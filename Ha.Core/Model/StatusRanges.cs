namespace Ha.Core.Model;

/// <summary>Accepted HTTP status codes: <c>200</c>, <c>200-399</c>, <c>200,204,300-308</c>.</summary>
public sealed record StatusRanges(ImmutableArray<(int First, int Last)> Ranges)
{
    private const int MinStatus = 100;
    private const int MaxStatus = 599;
    private const int MaxRanges = 20;

    public static StatusRanges? TryParse(string text)
    {
        var parts = text.Split(',');
        if (parts.Length > MaxRanges) return null;
        var ranges = ImmutableArray.CreateBuilder<(int, int)>(parts.Length);
        foreach (var part in parts)
        {
            var bounds = part.Split('-');
            if (bounds.Length > 2 || !TryParseCode(bounds[0], out var first)
                || !TryParseCode(bounds[^1], out var last) || first > last) return null;
            ranges.Add((first, last));
        }

        return new StatusRanges(ranges.ToImmutable());
    }

    public bool Contains(int code)
    {
        foreach (var (first, last) in Ranges)
        {
            if (code >= first && code <= last) return true;
        }

        return false;
    }

    private static bool TryParseCode(string text, out int code) =>
        Unsigned.TryParse(text, out code)
            && code is >= MinStatus and <= MaxStatus;
}
