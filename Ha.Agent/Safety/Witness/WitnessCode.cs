using Ha.Core.Configuration;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Witness;

/// <summary>
/// The code of <c>witness join</c>. It protects the one datagram that gives the cluster's key to the witness, so the
/// key itself never appears in a command line.
/// </summary>
internal sealed class WitnessCode(TypedCode code)
{
    /// <summary>Identifies the cluster at the witness. It is not secret.</summary>
    public Guid Cluster { get; } = new(code.Sign("cluster"u8).AsSpan(0, 16));

    public byte[] SigningKey { get; } = code.Sign("signing"u8);

    /// <summary>Encrypts the key. Each code belongs to one key, so the pad is never used for another.</summary>
    public byte[] Wrap(byte[] key) => [.. key.Zip(code.Sign("wrapping"u8), static (a, b) => (byte)(a ^ b))];

    /// <summary>Null unless it is the key that this code was derived from: the code alone gives no access.</summary>
    public byte[]? Unwrap(byte[] wrapped) => Wrap(wrapped) is var key && WitnessSetup.CodeOf(key) == code ? key : null;
}
