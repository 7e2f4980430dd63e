using System.Net;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Tests.Clients;

/// <summary>Connections for tests: many clients, one after the other.</summary>
internal static class Connections
{
    public const string Vip = "192.168.1.100";

    public static HashSet<ClientConnection> Of(int count, string own = Vip, int first = 0) =>
        [.. Enumerable.Range(first, count).Select(i => One(i, own))];

    public static ClientConnection One(int number, string own = Vip) => new(
        Number(own), 80, Number(own.Contains(':') ? "2001:db8::1" : "10.0.0.1") + (UInt128)(number / 1000),
        (ushort)(20_000 + (number % 1000)));

    public static UInt128 Number(string address) => RawSocketAddress.AddressOf(IPAddress.Parse(address));
}
