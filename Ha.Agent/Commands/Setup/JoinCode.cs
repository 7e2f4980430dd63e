using System.Security.Cryptography;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// The secret that lets one server join: 115 random bits, written as five groups of letters and digits that cannot be
/// mistaken for each other, the last two of which tell a mistyped code before it is used up.
/// </summary>
internal sealed class JoinCode
{
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int RandomLetters = 23;
    private const int Letters = 25;
    private const int GroupLetters = 5;

    private readonly string letters;

    private JoinCode(string letters) => this.letters = letters;

    /// <summary>A new one.</summary>
    public static JoinCode New()
    {
        var random = RandomNumberGenerator.GetString(Alphabet, RandomLetters);
        return new JoinCode(random + Check(random));
    }

    /// <summary>Reads one as people write it; null when it cannot be one.</summary>
    public static JoinCode? Read(string text)
    {
        var typed = new string([.. text.ToUpperInvariant().Where(static c => c is not ('-' or ' ')).Select(Alike)]);
        return typed.Length == Letters && typed.All(Alphabet.Contains)
            && typed[RandomLetters..] == Check(typed[..RandomLetters]) ? new JoinCode(typed) : null;
    }

    /// <summary>
    /// Proves to the other side that this one knows the code: good for one role, one TLS certificate and one content.
    /// Nobody between the two can use it, because his certificate is another.
    /// </summary>
    /// <param name="role">Who proves it.</param>
    /// <param name="certificate">SHA-256 of the certificate of the connection.</param>
    /// <param name="content">What is said with it.</param>
    public byte[] Proof(JoinRole role, ReadOnlySpan<byte> certificate, ReadOnlySpan<byte> content)
    {
        byte[] said = [(byte)role, .. certificate, .. SHA256.HashData(content)];
        return HMACSHA256.HashData(Encoding.ASCII.GetBytes(letters), said);
    }

    /// <summary>As it is shown.</summary>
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

/// <summary>The two sides of a join.</summary>
internal enum JoinRole
{
    /// <summary>The server that joins.</summary>
    Joining = 1,

    /// <summary>The server that has the cluster's configuration.</summary>
    Inviting = 2,
}
