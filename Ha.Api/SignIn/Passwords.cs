using Microsoft.AspNetCore.Identity;

namespace Ha.Api.SignIn;

/// <summary>The password rule, and ASP.NET Core Identity's hashes (salted PBKDF2).</summary>
internal static class Passwords
{
    public static readonly string Rule =
        $"Must have {UserAccount.MinPassword} to {UserAccount.MaxPassword} characters, and no control characters.";

    private static PasswordHasher<string> Hasher => new();

    public static bool IsValid(string? password) =>
        password is { Length: >= UserAccount.MinPassword and <= UserAccount.MaxPassword }
        && !password.Any(char.IsControl);

    public static string Hash(string password) => Hasher.HashPassword("", password);

    /// <summary>Without a hash it takes just as long, so the time does not reveal whether a user exists.</summary>
    public static bool Matches(string? hash, string password)
    {
        if (hash is not null)
            return Hasher.VerifyHashedPassword("", hash, password) != PasswordVerificationResult.Failed;
        _ = Hash(password);
        return false;
    }
}
