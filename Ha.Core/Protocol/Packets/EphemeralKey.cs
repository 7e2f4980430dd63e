namespace Ha.Core.Protocol.Packets;

/// <summary>A Diffie-Hellman key that the driver creates for one run of the agent, and never stores.</summary>
/// <param name="Public">Its first four bytes identify it.</param>
/// <param name="Agree">
/// Returns the secret that is shared with the owner of a public key; null if that key is invalid. It must not block.
/// </param>
public sealed record EphemeralKey(ReadOnlyMemory<byte> Public, Func<byte[], byte[]?> Agree)
{
    /// <summary>The secret from which the key of each sent message is derived. No peer knows it.</summary>
    public byte[] OwnSecret() => Agree(Public.ToArray())!;
}
