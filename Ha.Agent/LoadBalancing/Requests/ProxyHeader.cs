using static Ha.Core.Configuration.LoadBalancer.TestRequestLines;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>The header of the PROXY protocol, version 2, with which a test request states its client.</summary>
internal static class ProxyHeader
{
    private const byte Version2Proxy = 0x21, TcpOverIPv4 = 0x11, TcpOverIPv6 = 0x21, UniqueId = 0x05;
    private const int ClientPort = 49152;

    public static IPAddress ClientOf(UrlRequest request) => IPAddress.Parse(
        request.Client ?? (request.Address.Contains(':', StringComparison.Ordinal) ? UnknownIPv6 : UnknownIPv4));

    /// <param name="proxy">The address that the frontend takes for the header's sender.</param>
    public static byte[] Of(IPAddress client, IPEndPoint to, string? proxy)
    {
        var isIPv6 = client.AddressFamily == AddressFamily.InterNetworkV6
            || to.AddressFamily == AddressFamily.InterNetworkV6;
        byte[] Bytes(IPAddress address) => (isIPv6 ? address.MapToIPv6() : address).GetAddressBytes();
        byte[] id = proxy is null ? [] : [UniqueId, .. Number(proxy.Length), .. Encoding.ASCII.GetBytes(proxy)];
        byte[] body = [.. Bytes(client), .. Bytes(to.Address), .. Number(ClientPort), .. Number(to.Port), .. id];
        return
        [
            .. "\r\n\r\n\0\r\nQUIT\n"u8, Version2Proxy, isIPv6 ? TcpOverIPv6 : TcpOverIPv4,
            .. Number(body.Length), .. body,
        ];
    }

    private static byte[] Number(int value) => [(byte)(value >> 8), (byte)value];
}
