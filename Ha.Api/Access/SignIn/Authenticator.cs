using OtpNet;

namespace Ha.Api.Access.SignIn;

/// <summary>The keys and codes of authenticator apps (RFC 6238).</summary>
internal static class Authenticator
{
    // Steps of 30 s, so the device's clock may differ by a minute.
    private static readonly VerificationWindow Window = new(previous: 2, future: 2);

    public static bool IsKey(string? key) =>
        key is { Length: 32 } && key.All(static c => c is (>= 'A' and <= 'Z') or (>= '2' and <= '7'));

    public static bool Matches(string key, string? code, DateTimeOffset now) =>
        code is not null && new Totp(Base32Encoding.ToBytes(key)).VerifyTotp(now.UtcDateTime, code, out _, Window);
}
