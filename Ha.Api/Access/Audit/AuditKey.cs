namespace Ha.Api.Access.Audit;

/// <summary>The cluster-wide identity of an audit log entry, and its position in the log.</summary>
/// <param name="At">The time of the request, in microseconds since 1970.</param>
/// <param name="Tag">Random, because a counter would repeat after a restore from a backup.</param>
internal readonly record struct AuditKey(long At, long Tag)
{
    /// <summary>Small enough that the sum over a full log fits 64 bits.</summary>
    public const long TagLimit = 1L << 44;

    /// <summary>Tags from here on mark minor entries: rejected requests and sign-outs. Any token causes them.</summary>
    public const long FirstMinorTag = TagLimit / 2;

    public static readonly AuditKey Start = new(long.MinValue, 0);
    public static readonly AuditKey End = new(long.MaxValue, 0);

    public static long NewTag(bool isMinor) =>
        Random.Shared.NextInt64(1, FirstMinorTag) + (isMinor ? FirstMinorTag : 0);

    public static AuditKey? Parse(string? text) =>
        text?.Split('-') is [var first, var second]
        && long.TryParse(first, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var at)
        && long.TryParse(second, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var tag)
            ? new AuditKey(at, tag) : null;

    public bool IsBefore(AuditKey other) => At < other.At || (At == other.At && Tag < other.Tag);

    public override string ToString() => $"{At:x}-{Tag:x}";
}

/// <summary>The keys from <paramref name="From"/> up to, but excluding, <paramref name="To"/>.</summary>
/// <remarks>A range has either the minor entries or the others, because each class has its own retention.</remarks>
internal readonly record struct AuditRange(AuditKey From, AuditKey To, bool IsMinor)
{
    public bool IsInside(AuditRange outer) =>
        this != outer && IsMinor == outer.IsMinor && !From.IsBefore(outer.From) && !outer.To.IsBefore(To);
}

/// <summary>The number and a checksum of a node's entries in a range.</summary>
internal sealed record AuditDigest(AuditRange Range, int Count, long Sum);
