namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The hashes of crypt(3) that a service accepts. HAProxy verifies them on the thread that serves clients.
/// </summary>
public static class PasswordHashes
{
    /// <summary>With these limits, one verification takes about a quarter of a second.</summary>
    private const int MaxBcryptCost = 12, MaxRounds = 500_000;

    public static bool IsValid(string hash) => hash.All(IsHashCharacter) && hash.Split('$') switch
    {
        ["", "2a" or "2b" or "2y", var cost, { Length: 53 }] => Unsigned.Parse<int>(cost) <= MaxBcryptCost,
        ["", "5" or "6", _, { Length: 43 or 86 }] => true,
        ["", "5" or "6", ['r', 'o', 'u', 'n', 'd', 's', '=', .. var rounds], _, { Length: 43 or 86 }] =>
            Unsigned.Parse<int>(rounds) <= MaxRounds,
        ["", "y", "j9T", _, { Length: 43 }] => true,
        _ => false,
    };

    private static bool IsHashCharacter(char c) => char.IsAsciiLetterOrDigit(c) || c is '$' or '.' or '/' or '=';
}
