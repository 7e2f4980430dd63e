using System.Buffers.Text;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>Generates tokens, and the hashes that are stored in their place.</summary>
internal static class Secrets
{
    private const string Prefix = "ha_";
    private const int RandomBytes = 32;

    public static string NewToken() => Prefix + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(RandomBytes));

    public static string HashOf(string token) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}
