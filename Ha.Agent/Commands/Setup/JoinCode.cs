using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>The secret that lets one server join.</summary>
internal sealed class JoinCode(TypedCode code)
{
    public static JoinCode New() => new(TypedCode.Of(RandomNumberGenerator.GetBytes(TypedCode.RandomLength)));

    public static JoinCode? Read(string text) => TypedCode.Read(text) is { } typed ? new(typed) : null;

    /// <summary>
    /// Proves knowledge of the code for one role, TLS certificate and content. A man in the middle cannot reuse the
    /// proof, because its certificate differs.
    /// </summary>
    /// <param name="certificate">SHA-256 of the certificate of the connection.</param>
    public byte[] Proof(JoinRole role, ReadOnlySpan<byte> certificate, ReadOnlySpan<byte> content) =>
        code.Sign([(byte)role, .. certificate, .. SHA256.HashData(content)]);

    public override string ToString() => code.ToString();
}

internal enum JoinRole
{
    Joining = 1,

    Inviting = 2,
}
