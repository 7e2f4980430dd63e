using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>The secret that all hosts of an unattended setup share. The cluster's own keys are random.</summary>
/// <param name="Seed">Derived from the secret and the cluster's name.</param>
internal sealed record SetupSecret(byte[] Seed)
{
    private const int MinLength = 32, MinDistinct = 8, MinUnpredictable = 13, Iterations = 200_000;
    private const string Remedy = "create one with: (umask 077; openssl rand -hex 32 >FILE)";

    private static readonly string[] Placeholders = ["secret", "passw", "change", "example", "replace", "qwert"];

    /// <exception cref="CommandException">The file is unreadable or public, or the secret is weak.</exception>
    public static SetupSecret Read(string file, string cluster)
    {
        var secret = CommandInput.ReadText(file).Trim();
        if (IsWeak(secret))
            throw Symbols.UsageError($"the secret is weak: it needs {MinLength} random characters or more; {Remedy}");
        if (FileStatus.Of(file) is { IsFile: true } && !CommandInput.IsPrivate(file))
            throw Symbols.UsageError($"all users can read the secret; run: chmod 600 {file}");

        return new(Rfc2898DeriveBytes.Pbkdf2(secret, Encoding.UTF8.GetBytes($"ha-appliance setup {cluster}"),
            Iterations, HashAlgorithmName.SHA256, SHA256.HashSizeInBytes));
    }

    /// <summary>Recognizes what people type instead of a random value: words, repetitions and sequences.</summary>
    public static bool IsWeak(string secret) => secret.Length < MinLength || secret.Distinct().Count() < MinDistinct
        || (!secret.Any(char.IsDigit) && (!secret.Any(char.IsUpper) || !secret.Any(char.IsLower)))
        || Placeholders.Any(word => secret.Contains(word, StringComparison.OrdinalIgnoreCase))
        || Enumerable.Range(2, secret.Length - 2).Where(at => Math.Abs(secret[at] - secret[at - 1]) > 1)
            .DistinctBy(at => secret.Substring(at - 2, 3)).Count() < MinUnpredictable;

    public JoinCode JoinCode() => new(TypedCode.Of(HMACSHA256.HashData(Seed, "join"u8)));

    /// <summary>Identifies the secret's use for a node, and reveals no key.</summary>
    public string Fingerprint(string node) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(Seed, Encoding.UTF8.GetBytes($"spent {node}")));

    public byte[] WitnessKey() => HMACSHA256.HashData(Seed, "witness"u8);
}
