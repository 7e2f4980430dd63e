using System.Buffers.Binary;
using System.Buffers.Text;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace Ha.Api.Access.SignIn;

/// <summary>The password rule, and ASP.NET Core Identity's hashes (salted PBKDF2).</summary>
internal static class Passwords
{
    /// <summary>OWASP's recommendation for PBKDF2 with SHA-512.</summary>
    public const int Iterations = 220_000;

    private const int HashBytes = 61;

    public static readonly string Rule =
        $"Must have {UserAccount.MinPassword} to {UserAccount.MaxPassword} characters, and no control characters.";

    private static PasswordHasher<string> Hasher =>
        new(Options.Create(new PasswordHasherOptions { IterationCount = Iterations }));

    public static bool IsValid(string? password) =>
        password is { Length: >= UserAccount.MinPassword and <= UserAccount.MaxPassword }
        && !password.Any(char.IsControl);

    public static string Hash(string password) => Hasher.HashPassword("", password);

    /// <summary>Whether a text has the format of <see cref="Hash"/>, and is no costlier to verify.</summary>
    public static bool IsHash(string text) => Base64.IsValid(text, out var bytes) && bytes == HashBytes
        && IterationsOf(text) is > 0 and <= Iterations;

    public static bool IsWeak(string hash) => IterationsOf(hash) < Iterations;

    /// <summary>It takes as long with a weak hash or none, so the time does not reveal whether a user exists.</summary>
    public static bool Matches(string? hash, string password)
    {
        if (Iterations - (hash is null ? 0 : IterationsOf(hash)) is > 0 and var missing)
            Rfc2898DeriveBytes.Pbkdf2(password, new byte[16], missing, HashAlgorithmName.SHA512, 32);
        return hash is not null && Hasher.VerifyHashedPassword("", hash, password) != PasswordVerificationResult.Failed;
    }

    // Identity's format: one byte for the version, and four each for the algorithm and the iterations.
    private static int IterationsOf(string hash) => Convert.FromBase64String(hash) is { Length: > 9 } bytes
        ? BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(5)) : 0;
}
