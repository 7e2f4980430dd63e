using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Core.Engine.Transport;

/// <summary>Why the cluster key does not protect the secrets on the cluster network.</summary>
internal static class EncryptionWarnings
{
    // Twenty random hexadecimal digits have 80 bits.
    private const int MinSecretLength = 20;
    private const int MinDistinctCharacters = 8;

    private const string Exposed = "fence passwords and webhook keys";

    public static IEnumerable<string> Read(AuthenticationKey key, ImmutableArray<Peer> peers)
    {
        if (peers.Length == 0) yield break;
        var renew = peers.Any(static peer => peer.Product == NodeProduct.Heartbeat)
            ? "set a long random secret in authkeys on every node" : "run 'ha-agent key renew'";
        if (key.Secret.IsEmpty)
        {
            yield return $"cluster traffic is not encrypted because key {key.Id} in authkeys uses crc and has no "
                + $"secret: {Exposed} cross the network in clear text; {renew}";
        }
        else if (IsGuessable(key.Secret.Span))
        {
            yield return $"cluster traffic is weakly encrypted because the secret of key {key.Id} in authkeys "
                + $"is short or easy to guess: {Exposed} can be recovered from captured packets; {renew}";
        }
    }

    private static bool IsGuessable(ReadOnlySpan<byte> secret) => secret.Length < MinSecretLength
        || secret.ToArray().Distinct().Count() < MinDistinctCharacters || KnownSecrets.Find(secret) is not null;
}
