using System.Net;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Access.Security;

/// <summary>
/// Counts invalid tokens per address. Beyond the limit they get 429 and are not logged. A valid token is always
/// accepted, or an attacker could lock the operators out.
/// </summary>
internal sealed class RefusedTokens(ILogger<RefusedTokens> log)
{
    private const int AtOnce = 10;
    private static readonly TimeSpan OneMoreEach = TimeSpan.FromSeconds(6);
    private static readonly object WasTooMany = new();

    private readonly RateLimit limit = new(AtOnce, OneMoreEach);

    public void Count(HttpContext context)
    {
        var address = AddressOf(context);
        if (limit.Take(address) is null) log.TokenRefused(address, context.Request.Path.ToUriComponent());
        else context.Items[WasTooMany] = OneMoreEach;
    }

    /// <summary>The retry delay if this request exceeded the limit; otherwise null.</summary>
    public static TimeSpan? TooMany(HttpContext context) => context.Items[WasTooMany] as TimeSpan?;

    /// <summary>For IPv6 this is the network, because one client controls all its addresses.</summary>
    public static string AddressOf(HttpContext context) => NameOf(context.Connection.RemoteIpAddress);

    public static string NameOf(IPAddress? address)
    {
        if (address is null) return "unknown";
        if (address.IsIPv4MappedToIPv6) return address.MapToIPv4().ToString();
        var bytes = address.GetAddressBytes();
        if (bytes.Length == 4) return address.ToString();
        bytes.AsSpan(8).Clear();
        return new IPAddress(bytes) + "/64";
    }
}
