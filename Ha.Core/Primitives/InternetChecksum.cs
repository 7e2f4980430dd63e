using System.Buffers.Binary;

namespace Ha.Core.Primitives;

/// <summary>The checksum of RFC 1071, for data of even length.</summary>
public static class InternetChecksum
{
    /// <param name="pseudoHeader">The <see cref="Sum"/> of fields that are covered but not in the data.</param>
    public static ushort Of(ReadOnlySpan<byte> data, int pseudoHeader = 0)
    {
        var sum = Sum(data) + pseudoHeader;
        while (sum > ushort.MaxValue) sum = (sum & ushort.MaxValue) + (sum >> 16);
        return (ushort)(ushort.MaxValue - sum);
    }

    public static int Sum(ReadOnlySpan<byte> data)
    {
        var sum = 0;
        for (var i = 0; i < data.Length; i += 2) sum += BinaryPrimitives.ReadUInt16BigEndian(data[i..]);
        return sum;
    }
}
