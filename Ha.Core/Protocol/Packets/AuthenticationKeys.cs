namespace Ha.Core.Protocol.Packets;

/// <summary>Signature methods of authkeys. Stronger methods have greater values.</summary>
public enum AuthenticationMethod
{
    /// <summary>CRC-32 without a secret: detects corruption, not attacks.</summary>
    Crc = 0,

    /// <summary>HMAC-MD5.</summary>
    Md5 = 1,

    /// <summary>HMAC-SHA1.</summary>
    Sha1 = 2,

    /// <summary>HMAC-SHA256, the default for new clusters. Heartbeat does not support it.</summary>
    Sha256 = 3,
}

/// <summary>One key of authkeys. The secret never appears in text.</summary>
public sealed class AuthenticationKey(int id, AuthenticationMethod method, ReadOnlyMemory<byte> secret)
{
    /// <summary>Key id, 0 to 15.</summary>
    public int Id { get; } = id;

    public AuthenticationMethod Method { get; } = method;

    /// <summary>Secret; empty for crc.</summary>
    internal ReadOnlyMemory<byte> Secret { get; } = secret;

    /// <summary>Identifies the key by its signature of a fixed text.</summary>
    public string Fingerprint
    {
        get
        {
            Span<byte> text = stackalloc byte[MessageSignature.MaxLength];
            return Encoding.ASCII.GetString(text[..MessageSignature.Write(this, "ha-appliance"u8, text)]);
        }
    }

    /// <summary>Id and method, never the secret.</summary>
    public override string ToString() => $"key {Id} ({Method})";
}

/// <summary>
/// The keys that a node signs with and accepts. A packet's key must be no weaker than the active one, except that a
/// weaker key with a secret is accepted during a rolling key change. A leftover <c>crc</c> line never disables
/// authentication.
/// </summary>
public sealed class AuthenticationKeys
{
    private readonly AuthenticationKey?[] byId = new AuthenticationKey?[16];

    /// <param name="activeId">The id that <c>auth</c> names.</param>
    /// <param name="keys">All keys; a later one of the same id replaces an earlier one.</param>
    /// <exception cref="ArgumentException">The active id is not among the keys, or an id is out of range.</exception>
    public AuthenticationKeys(int activeId, IEnumerable<AuthenticationKey> keys)
    {
        foreach (var key in keys)
        {
            if (key.Id is < 0 or > 15) throw new ArgumentException($"key id {key.Id} is not in 0..15", nameof(keys));
            byId[key.Id] = key;
        }

        Active = activeId is >= 0 and <= 15 && byId[activeId] is { } active
            ? active
            : throw new ArgumentException($"no key has the active id {activeId}", nameof(activeId));
    }

    /// <summary>The key that outgoing packets are signed with.</summary>
    public AuthenticationKey Active { get; }

    public IEnumerable<AuthenticationKey> All => byId.OfType<AuthenticationKey>();

    /// <summary>Whether there is a key of this id, strong enough or not.</summary>
    public bool Knows(int id) => id is >= 0 and <= 15 && byId[id] is not null;

    /// <summary>Whether a key with a secret is weaker than the active one.</summary>
    public bool HasWeaker => byId.Any(IsWeakerSecret);

    /// <summary>Returns null if the key is unknown or too weak.</summary>
    /// <param name="weaker">True during a key change, to accept weaker keys that have a secret.</param>
    public AuthenticationKey? Acceptable(int id, bool weaker) =>
        id is >= 0 and <= 15 && byId[id] is { } key && (key.Method >= Active.Method || (weaker && IsWeakerSecret(key)))
            ? key : null;

    private bool IsWeakerSecret(AuthenticationKey? key) =>
        key is { Method: not AuthenticationMethod.Crc } && key.Method < Active.Method;
}
