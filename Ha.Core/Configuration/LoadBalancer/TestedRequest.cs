using System.Net;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A <see cref="UrlTest"/> as it would arrive.</summary>
/// <param name="UsesTls">Null if the client speaks whatever the port does.</param>
/// <param name="Query">Empty, or the query with its question mark.</param>
public sealed record TestedRequest(bool? UsesTls, HostPort Address, string Path, string Query)
{
    private const int MaxLength = 2000;

    /// <summary>Null for a client that no list names.</summary>
    public IPAddress? Client { get; private init; }

    /// <summary>The SNI name, which is empty for an IP address.</summary>
    internal string ServerName => Address.IsName ? Address.Host : "";

    /// <summary>Exactly one of the results is set.</summary>
    public static (TestedRequest? Request, ProblemError? Error) Read(UrlTest test)
    {
        if (ParseUrl(test.Url.Trim()) is not { } request)
        {
            return (null, new ProblemError("/url",
                "Must be a URL without credentials, such as https://shop.example.com/cart or tcp://10.0.0.9:5432."));
        }

        if (string.IsNullOrWhiteSpace(test.Client)) return (request, null);
        if (IpText.Canonical(test.Client.Trim()) is not { } text)
            return (null, new ProblemError("/client", "Must be an IP address, such as 203.0.113.7."));

        return (request with { Client = IPAddress.Parse(text) }, null);
    }

    /// <summary>Like HAProxy, it compares an IPv4 client with an IPv6 network in its mapped form.</summary>
    internal bool IsFrom(ImmutableArray<string> networks) => networks.Any(network =>
    {
        var parts = network.Split('/');
        if (Client is null) return parts is [_, "0"];

        var length = parts.Length == 1 ? 128 : int.Parse(parts[1]) + (IpText.IsV6(parts[0]) ? 0 : 96);
        return length == 0 || (Bits(Client) ^ Bits(IPAddress.Parse(parts[0]))) >> (128 - length) == UInt128.Zero;
    });

    private static UInt128 Bits(IPAddress address) =>
        System.Buffers.Binary.BinaryPrimitives.ReadUInt128BigEndian(address.MapToIPv6().GetAddressBytes());

    // Uri would simplify the path, whose spelling matters to the rules.
    private static TestedRequest? ParseUrl(string url)
    {
        var hasScheme = url.Split('/', 3) is [[.., ':'], "", _];
        var parts = (hasScheme ? url : $"https://{url}").Split('#')[0].Split("://", 2);
        if (url.Length > MaxLength || parts is not [var scheme, var rest]) return null;

        var authority = rest.Split('/', '?')[0];
        if (!Uri.TryCreate($"{scheme}://{authority}", UriKind.Absolute, out var origin)
            || origin is not { Scheme: "http" or "https" or "tcp", UserInfo: "" }
            || HostPort.TryParse($"{AsciiHost(origin).TrimEnd('.')}:{origin.Port}") is not { } address) return null;

        var target = string.Concat(rest[authority.Length..].EnumerateRunes()
            .Select(static letter =>
                letter.Value is > ' ' and <= '~' ? $"{letter}" : Uri.EscapeDataString($"{letter}")));
        var path = target.Split('?')[0];
        return new(origin.Scheme == "tcp" ? null : origin.Scheme == "https", address, path.Length == 0 ? "/" : path,
            target[path.Length..]);
    }

    private static string AsciiHost(Uri origin)
    {
        try
        {
            return origin.HostNameType == UriHostNameType.Dns ? origin.IdnHost : origin.Host;
        }
        catch (UriFormatException)
        {
            return "";
        }
    }
}
