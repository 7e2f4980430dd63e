namespace Ha.Agent.Commands.Setup;

/// <summary>
/// The secret that lets one server join: 115 random bits in five groups of unambiguous letters and digits. The last two
/// characters detect a typo before the code is used up.
/// </summary>
internal sealed class JoinCode
{
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int RandomLetters = 23;
    private const int Letters = 25;
    private const int GroupLetters = 5;

    private readonly string letters;

    private JoinCode(string letters) => this.letters = letters;

    public static JoinCode New()
    {
        var random = RandomNumberGenerator.GetString(Alphabet, RandomLetters);
        return new JoinCode(random + Check(random));
    }

    public static JoinCode? Read(string text)
    {
        var typed = new string([.. text.ToUpperInvariant().Where(static c => c is not ('-' or ' ')).Select(Alike)]);
        return typed.Length == Letters && typed.All(Alphabet.Contains)
            && typed[RandomLetters..] == Check(typed[..RandomLetters]) ? new JoinCode(typed) : null;
    }

    /// <summary>
    /// Proves knowledge of the code for one role, TLS certificate and content. A man in the middle cannot reuse the
    /// proof, because its certificate differs.
    /// </summary>
    /// <param name="certificate">SHA-256 of the certificate of the connection.</param>
    public byte[] Proof(JoinRole role, ReadOnlySpan<byte> certificate, ReadOnlySpan<byte> content)
    {
        byte[] received = [(byte)role, .. certificate, .. SHA256.HashData(content)];
        return HMACSHA256.HashData(Encoding.ASCII.GetBytes(letters), received);
    }

    public override string ToString() =>
        string.Join('-', letters.Chunk(GroupLetters).Select(static group => new string(group)));

    private static char Alike(char letter) => letter switch
    {
        'O' => '0',
        'I' or 'L' => '1',
        _ => letter,
    };

    private static string Check(string random)
    {
        var hash = SHA256.HashData(Encoding.ASCII.GetBytes(random));
        return new string([Alphabet[hash[0] % Alphabet.Length], Alphabet[hash[1] % Alphabet.Length]]);
    }
}

internal enum JoinRole
{
    Joining = 1,

    Inviting = 2,
}
