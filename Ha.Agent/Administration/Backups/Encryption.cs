namespace Ha.Agent.Administration.Backups;

/// <summary>
/// Encrypts an archive with a passphrase (docs/internals/archives.md). Each chunk's nonce holds its number
/// and whether it is the last, so chunks cannot be reordered or cut off unnoticed. The key is new for each archive,
/// because the salt is.
/// </summary>
internal static class Encryption
{
    /// <summary>The bytes of plain text in each chunk but the last, which is shorter.</summary>
    public const int ChunkBytes = 64 * 1024;

    public const int HeaderBytes = VerifierAt + 16;

    public const int TagBytes = 16;

    private const byte Format = 1;
    private const int Iterations = 300_000;
    private const int MaxIterations = 10_000_000;
    private const int KeyBytes = 32, NonceBytes = 12;
    private const int FormatAt = 8, IterationsAt = 9, SaltAt = 13, VerifierAt = SaltAt + 16;

    private static ReadOnlySpan<byte> Magic => "HABACKUP"u8;

    /// <summary>Whether a file begins like an encrypted archive. Rewinds it.</summary>
    public static bool IsEncrypted(Stream file)
    {
        Span<byte> start = stackalloc byte[Magic.Length];
        var length = file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        file.Position = 0;
        return start[..length].SequenceEqual(Magic);
    }

    public static void Encrypt(Stream plain, Stream encrypted, string passphrase, int iterations = Iterations)
    {
        var header = new byte[HeaderBytes];
        Magic.CopyTo(header);
        header[FormatAt] = Format;
        BinaryPrimitives.WriteInt32BigEndian(header.AsSpan(IterationsAt), iterations);
        RandomNumberGenerator.Fill(header.AsSpan(SaltAt..VerifierAt));
        var derived = Derive(passphrase, header, iterations);
        derived.AsSpan(KeyBytes).CopyTo(header.AsSpan(VerifierAt));
        encrypted.Write(header);
        using var cipher = new AesGcm(derived.AsSpan(0, KeyBytes), TagBytes);
        var buffer = new byte[ChunkBytes + TagBytes];
        for (var (number, last) = (0L, false); !last; number++)
        {
            var length = plain.ReadAtLeast(buffer.AsSpan(0, ChunkBytes), ChunkBytes, throwOnEndOfStream: false);
            last = length < ChunkBytes;
            var text = buffer.AsSpan(0, length);
            cipher.Encrypt(Nonce(number, last), text, text, buffer.AsSpan(length, TagBytes), header);
            encrypted.Write(buffer, 0, length + TagBytes);
        }
    }

    /// <exception cref="BackupException">The passphrase is wrong, or the stream is damaged or newer.</exception>
    public static void Decrypt(Stream encrypted, Stream plain, Func<string> passphrase)
    {
        var header = new byte[HeaderBytes];
        if (encrypted.ReadAtLeast(header, HeaderBytes, throwOnEndOfStream: false) < HeaderBytes)
            throw Archive.Damaged();
        if (header[FormatAt] > Format) throw Archive.Newer(header[FormatAt], Format);
        var iterations = BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(IterationsAt));
        if (iterations is < 1 or > MaxIterations) throw Archive.Damaged();
        var derived = Derive(passphrase(), header, iterations);
        if (!CryptographicOperations.FixedTimeEquals(derived.AsSpan(KeyBytes), header.AsSpan(VerifierAt)))
            throw new BackupException("the passphrase is wrong; use the one that the backup was created with");
        using var cipher = new AesGcm(derived.AsSpan(0, KeyBytes), TagBytes);
        var buffer = new byte[ChunkBytes + TagBytes];
        for (var (number, last) = (0L, false); !last; number++)
        {
            var length = encrypted.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false) - TagBytes;
            if (length < 0) throw Archive.Damaged();
            last = length < ChunkBytes;
            var text = buffer.AsSpan(0, length);
            try
            {
                cipher.Decrypt(Nonce(number, last), text, buffer.AsSpan(length, TagBytes), text, header);
            }
            catch (AuthenticationTagMismatchException)
            {
                throw Archive.Damaged();
            }

            plain.Write(text);
        }
    }

    // The key, then the verifier by which a wrong passphrase is distinguished from a damaged file.
    private static byte[] Derive(string passphrase, byte[] header, int iterations) => Rfc2898DeriveBytes.Pbkdf2(
        passphrase, header[SaltAt..VerifierAt], iterations, HashAlgorithmName.SHA512,
        KeyBytes + HeaderBytes - VerifierAt);

    private static byte[] Nonce(long number, bool last)
    {
        var nonce = new byte[NonceBytes];
        BinaryPrimitives.WriteInt64BigEndian(nonce, number);
        nonce[^1] = last ? (byte)1 : (byte)0;
        return nonce;
    }
}
