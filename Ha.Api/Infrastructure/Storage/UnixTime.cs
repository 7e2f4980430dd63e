namespace Ha.Api.Infrastructure.Storage;

/// <summary>Stores times as microseconds since 1970, which SQL can sort and compare directly.</summary>
internal static class UnixTime
{
    public static long ToMicroseconds(this DateTimeOffset time) =>
        (time.UtcTicks - DateTimeOffset.UnixEpoch.UtcTicks) / 10;

    public static DateTimeOffset FromMicroseconds(long microseconds) =>
        DateTimeOffset.UnixEpoch.AddTicks(microseconds * 10);
}
