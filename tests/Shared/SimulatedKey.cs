using System.Security.Cryptography;
using System.Text;
using Ha.Core.Protocol.Packets;

namespace Ha.Tests;

/// <summary>An ephemeral key of the real size whose agreement is repeatable and cheap, but not secret.</summary>
internal static class SimulatedKey
{
    public static EphemeralKey Of(string run)
    {
        var own = SHA512.HashData(Encoding.UTF8.GetBytes(run));
        return new(own, other => [.. own.Zip(other, static (first, second) => (byte)(first + second))]);
    }
}
