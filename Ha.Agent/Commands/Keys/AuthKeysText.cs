using System.Security.Cryptography;

namespace Ha.Agent.Commands.Keys;

/// <summary>
/// The texts of authkeys on the way to a new key: every node knows it, then every node signs with it, then the old ones
/// are gone. Each is good beside the one before, so that nodes may change one after the other.
/// </summary>
/// <param name="Known">The new key is listed.</param>
/// <param name="Used">It signs.</param>
/// <param name="Alone">There is no other.</param>
internal sealed record AuthKeysText(string Known, string Used, string Alone)
{
    private const int SecretBytes = 32;
    private const int HighestId = 15;

    /// <summary>Whether the present key is crc: what signs with a secret does not hear it.</summary>
    public required bool IsFromCrc { get; init; }

    /// <summary>Makes a new key.</summary>
    /// <param name="present">The file as it is, without mistakes.</param>
    /// <returns>Null when it has no number left for a further key.</returns>
    public static AuthKeysText? Renew(string present)
    {
        var lines = present.TrimEnd('\n', '\r').Split('\n');
        var keys = lines.Select(Words).Where(static words => IdOf(words) is not null).ToList();
        var id = Enumerable.Range(1, HighestId).FirstOrDefault(one => keys.TrueForAll(words => IdOf(words) != one));
        if (id == 0) return null;
        var auth = Array.FindIndex(lines, static line => Words(line) is ["auth", ..]);
        var active = Words(lines[auth])[1];
        var key = $"{id} sha256 {Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(SecretBytes))}";
        string[] known = [.. lines, key];
        string[] used = [.. known];
        used[auth] = $"auth {id}";
        return new AuthKeysText(Text(known), Text(used),
            Text([.. used.Where(line => line == key || IdOf(Words(line)) is null)]))
        {
            IsFromCrc = keys.Exists(words => words[0] == active && words is [_, "crc", ..]),
        };
    }

    private static string Text(string[] lines) => string.Join('\n', lines) + "\n";

    private static string[] Words(string line) =>
        line.Split([' ', '\t', '\r', '\f', '\v'], StringSplitOptions.RemoveEmptyEntries);

    private static int? IdOf(string[] words) => words is [var first, _, ..]
        && int.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : null;
}
