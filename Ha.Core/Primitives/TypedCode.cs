using System.Security.Cryptography;

namespace Ha.Core.Primitives;

/// <summary>
/// A secret that a user carries to another machine: 115 random bits in five groups of unambiguous letters and digits.
/// The last two characters detect a typo before the code is used.
/// </summary>
public sealed record TypedCode
{
    /// <summary>The number of random bytes that a code is made from.</summary>
    public const int RandomLength = 23;

    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int Length = 25;
    private const int GroupLength = 5;

    private readonly string letters;

    private TypedCode(string letters) => this.letters = letters;

    /// <param name="random">At least <see cref="RandomLength"/> unpredictable bytes.</param>
    public static TypedCode Of(ReadOnlySpan<byte> random)
    {
        var spelled = Spell(random[..RandomLength]);
        return new(spelled + Check(spelled));
    }

    /// <summary>Null if the text has a typo. Case, hyphens and similar-looking letters do not matter.</summary>
    public static TypedCode? Read(string text)
    {
        var typed = new string([.. text.ToUpperInvariant().Where(static c => c is not ('-' or ' ')).Select(Alike)]);
        return typed.Length == Length && typed.All(Alphabet.Contains)
            && typed[RandomLength..] == Check(typed[..RandomLength]) ? new(typed) : null;
    }

    /// <summary>An HMAC-SHA256 with the code as its key.</summary>
    public byte[] Sign(ReadOnlySpan<byte> content) => HMACSHA256.HashData(Encoding.ASCII.GetBytes(letters), content);

    public override string ToString() =>
        string.Join('-', letters.Chunk(GroupLength).Select(static group => new string(group)));

    private static char Alike(char letter) => letter switch
    {
        'O' => '0',
        'I' or 'L' => '1',
        _ => letter,
    };

    private static string Check(string random) =>
        Spell(SHA256.HashData(Encoding.ASCII.GetBytes(random)).AsSpan(0, Length - RandomLength));

    private static string Spell(ReadOnlySpan<byte> bytes) =>
        new([.. bytes.ToArray().Select(static value => Alphabet[value % Alphabet.Length])]);
}
