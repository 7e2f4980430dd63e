using System.Runtime.InteropServices;

namespace Ha.Core.Protocol;

/// <summary>The index-by-index delta between two versions of a list.</summary>
/// <param name="Places">The zero-based indexes that differ.</param>
/// <param name="Values">The new value at each of those indexes.</param>
internal sealed record ListChanges<T>(int Length, ImmutableArray<int> Places, ImmutableArray<T> Values)
    where T : class
{
    public static ListChanges<T> Between(ImmutableArray<T> before, ImmutableArray<T> now, Func<T, T, bool> isSame)
    {
        ImmutableArray<int> places = before == now ? []
            : [.. Enumerable.Range(0, now.Length).Where(at => at >= before.Length || !isSame(before[at], now[at]))];
        return new(now.Length, places, [.. places.Select(at => now[at])]);
    }

    /// <summary>Returns null if the delta does not fit the list.</summary>
    public ImmutableArray<T>? ApplyTo(ImmutableArray<T> before)
    {
        if (Places.IsDefault || Values.IsDefault || Places.Length != Values.Length
            || Length < 0 || Length > before.Length + Values.Length) return null;
        if (Places.IsEmpty && Length == before.Length) return before;
        var now = new T[Length];
        before.CopyTo(0, now, 0, Math.Min(Length, before.Length));
        for (var i = 0; i < Places.Length; i++)
        {
            if (Places[i] < 0 || Places[i] >= Length) return null;
            now[Places[i]] = Values[i];
        }

        if (Array.Exists(now, static one => one is null)) return null;
        return ImmutableCollectionsMarshal.AsImmutableArray(now);
    }
}
