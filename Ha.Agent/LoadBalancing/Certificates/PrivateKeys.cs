using System.Diagnostics.CodeAnalysis;
using System.Formats.Asn1;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Reads RSA and EC keys in PKCS#1, SEC 1 and PKCS#8, with or without encryption.</summary>
internal static class PrivateKeys
{
    /// <summary>Bounds the time for which deriving a key from a password occupies a thread.</summary>
    public const int MaxIterations = 1_000_000;

    private const string EncryptedPkcs8 = "ENCRYPTED PRIVATE KEY", EcKey = "EC PRIVATE KEY";

    /// <summary>The object identifier id-ecPublicKey of RFC 5480, in DER.</summary>
    private static ReadOnlySpan<byte> EcAlgorithm => [0x06, 0x07, 0x2A, 0x86, 0x48, 0xCE, 0x3D, 0x02, 0x01];

    /// <exception cref="CertificateException">The key is unusable, or the password is missing or wrong.</exception>
    public static AsymmetricAlgorithm Read(PemBlock block, string? password)
    {
        var key = TryImport(ECDsa.Create(), block, password ?? "") ?? TryImport(RSA.Create(), block, password ?? "");
        if (key is not null) return key;
        if (block is { Label: not EncryptedPkcs8, Encryption: null })
        {
            throw new CertificateException("/pem", block.Data.AsSpan().IndexOf(EcAlgorithm) >= 0 || block.Label == EcKey
                ? $"the EC key is damaged, or has {UnsupportedFormats.EcEncoding}"
                : "the private key is damaged, or is neither an RSA nor an EC key");
        }

        throw new CertificateException("/password", string.IsNullOrEmpty(password)
            ? "the private key is encrypted; provide its password"
            : "the password does not decrypt the private key. If it is correct, the encryption or key type is "
                + "unsupported; decrypt the key with 'openssl pkey'");
    }

    private static AsymmetricAlgorithm? TryImport(AsymmetricAlgorithm key, PemBlock block, string password)
    {
        try
        {
            var data = block.Encryption is { } header ? Decrypt(block.Data, header, password) : block.Data;
            switch (block.Label, key)
            {
                case (EncryptedPkcs8, _) when Iterations(data) <= MaxIterations:
                    key.ImportEncryptedPkcs8PrivateKey(password.AsSpan(), data, out _);
                    break;
                case ("RSA PRIVATE KEY", RSA rsa):
                    rsa.ImportRSAPrivateKey(data, out _);
                    break;
                case (EcKey, ECDsa ec):
                    ec.ImportECPrivateKey(data, out _);
                    break;
                default:
                    key.ImportPkcs8PrivateKey(data, out _);
                    break;
            }

            return key;
        }
        catch (Exception error) when (error is CryptographicException or AsnContentException or FormatException
            or ArgumentException or NotSupportedException)
        {
            key.Dispose();
            return null;
        }
    }

    // RFC 8018: the parameters begin with the salt and the count. PBES2 nests them in a second algorithm identifier.
    private static int Iterations(byte[] encrypted)
    {
        var reader = new AsnReader(encrypted, AsnEncodingRules.BER).ReadSequence();
        while (reader.PeekTag() == Asn1Tag.Sequence)
        {
            var algorithm = reader.ReadSequence();
            _ = algorithm.ReadObjectIdentifier();
            reader = algorithm.ReadSequence();
        }

        _ = reader.ReadOctetString();
        return reader.TryReadInt32(out var count) ? count : int.MaxValue;
    }

    // OpenSSL derives the key by MD5 from the password and the first eight bytes of the IV (EVP_BytesToKey).
    [SuppressMessage("Security", "CA5350", Justification = "Only reads an existing format.")]
    [SuppressMessage("Security", "CA5351", Justification = "Only reads an existing format.")]
    private static byte[] Decrypt(byte[] data, string header, string password)
    {
        const string tripleDes = "DES-EDE3-CBC";
        if (header.Split(',') is not [var name, var hexadecimal]) throw new FormatException();
        var keyBytes = name switch
        {
            "AES-128-CBC" => 16,
            "AES-192-CBC" or tripleDes => 24,
            "AES-256-CBC" => 32,
            _ => throw new NotSupportedException(),
        };
        var iv = Convert.FromHexString(hexadecimal);
        byte[] seed = [.. Encoding.UTF8.GetBytes(password), .. iv.AsSpan(0, 8)];
        var first = MD5.HashData(seed);
        byte[] derived = [.. first, .. MD5.HashData([.. first, .. seed])];
        using SymmetricAlgorithm cipher = name == tripleDes ? TripleDES.Create() : Aes.Create();
        cipher.Key = derived[..keyBytes];
        return cipher.DecryptCbc(data, iv);
    }
}
