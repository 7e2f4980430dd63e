namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Secrets that many clusters share, because a command or an example put them in authkeys.</summary>
internal static class KnownSecrets
{
    private const string New = "replace it with a long random secret, the same on every node";

    private static readonly (string Secret, string Problem, string Advice)[] All =
    [
        ("(stdin)=",
            "the secret is `(stdin)=`, the prefix that `openssl` prints before a digest, and is easy to guess",
            "remove `(stdin)=` on every node, so that the digest after it becomes the secret"),
        ("d41d8cd98f00b204e9800998ecf8427e",
            "the secret is the md5 digest of empty input and is easy to guess", New),
        ("da39a3ee5e6b4b0d3255bfef95601890afd80709",
            "the secret is the sha1 digest of empty input and is easy to guess", New),
        ("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
            "the secret is the sha256 digest of empty input and is easy to guess", New),
    ];

    public static (string Problem, string Advice)? Find(ReadOnlySpan<byte> secret)
    {
        foreach (var (known, problem, advice) in All)
        {
            if (secret.SequenceEqual(Encoding.ASCII.GetBytes(known))) return (problem, advice);
        }

        return null;
    }
}
