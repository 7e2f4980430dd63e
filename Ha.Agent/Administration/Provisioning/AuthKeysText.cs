using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>
/// The three stages of authkeys during a key rotation. Each is compatible with the previous one, so nodes can change
/// one at a time.
/// </summary>
/// <param name="Known">The new key is listed.</param>
/// <param name="Used">The new key signs.</param>
/// <param name="Alone">The old keys are removed.</param>
internal sealed record AuthKeysText(string Known, string Used, string Alone)
{
    private const int SecretBytes = 32;
    private const int HighestId = 15;

    /// <param name="present">The current file, which must be valid.</param>
    /// <returns>Null if no key number is free.</returns>
    public static AuthKeysText? Renew(string present)
    {
        var lines = present.TrimEnd('\n', '\r').Split('\n');
        var keys = lines.Select(Tokens).Where(static words => IdOf(words) is not null).ToList();
        var id = Enumerable.Range(1, HighestId).FirstOrDefault(one => keys.TrueForAll(words => IdOf(words) != one));
        if (id == 0) return null;
        var auth = Array.FindIndex(lines, static line => Tokens(line) is ["auth", ..]);
        var key = $"{id} sha256 {Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(SecretBytes))}";
        string[] known = [.. lines, key];
        string[] used = [.. known];
        used[auth] = $"auth {id}";
        return new AuthKeysText(Text(known), Text(used),
            Text([.. used.Where(line => line == key || IdOf(Tokens(line)) is null)]));
    }

    private static string Text(string[] lines) => string.Join('\n', lines) + "\n";

    private static string[] Tokens(string line) =>
        line.Split([' ', '\t', '\r', '\f', '\v'], StringSplitOptions.RemoveEmptyEntries);

    private static int? IdOf(string[] words) => words is [var first, _, ..]
        && Unsigned.TryParse(first, out int id) ? id : null;
}
