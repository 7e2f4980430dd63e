using System.Net;
using System.Net.NetworkInformation;
using Microsoft.AspNetCore.Http;

namespace Ha.Hosting;

/// <summary>
/// Admits private networks, this host's subnets and the cluster's further networks. It judges the connection's address,
/// so it must precede all middleware that reads a header or a body.
/// </summary>
/// <param name="further">Returns the cluster's further networks. It is not called for a private address.</param>
/// <param name="refuse">Sends status 403 with the given text.</param>
public sealed class NetworkGate(
    Func<Task<IEnumerable<string>>> further, Func<HttpContext, string, Task> refuse, TimeProvider clock)
{
    /// <summary>How long a changed subnet or a removed network can go unnoticed.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    private static readonly IPNetwork[] Private =
    [
        IPNetwork.Parse("127.0.0.0/8"), IPNetwork.Parse("10.0.0.0/8"), IPNetwork.Parse("172.16.0.0/12"),
        IPNetwork.Parse("192.168.0.0/16"), IPNetwork.Parse("100.64.0.0/10"), IPNetwork.Parse("169.254.0.0/16"),
        IPNetwork.Parse("::1/128"), IPNetwork.Parse("fe80::/10"), IPNetwork.Parse("fc00::/7"),
    ];

    private readonly Lock gate = new();
    private IPNetwork[]? subnets;
    private long subnetsAt;

    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        // A Unix socket has no address.
        if (context.Connection.RemoteIpAddress is not { } remote) return next(context);
        var address = remote.IsIPv4MappedToIPv6 ? remote.MapToIPv4() : remote;
        return Contains(Private, address) ? next(context) : ServePublicAsync(context, next, address);
    }

    private static bool Contains(IPNetwork[] networks, IPAddress address) =>
        Array.Exists(networks, network => network.Contains(address));

    private async Task ServePublicAsync(HttpContext context, RequestDelegate next, IPAddress address)
    {
        if (!await AdmitsAsync(address))
        {
            await refuse(context, $"This cluster does not admit {address} to its dashboard and API. To admit it, run "
                + $"as root on any node: ha-agent network add {address}");
            return;
        }

        // A WebSocket is one request, which must not outlast the admission of its network.
        var serving = next(context);
        while (!serving.IsCompleted)
        {
            await serving.WaitAsync(MaxAge, clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (serving.IsCompleted || await AdmitsAsync(address)) continue;
            context.Abort();
            break;
        }

        await serving;
    }

    private async Task<bool> AdmitsAsync(IPAddress address) =>
        (await further()).Any(text => IPNetwork.TryParse(text, out var network) && network.Contains(address))
        || Contains(Subnets(), address);

    private IPNetwork[] Subnets()
    {
        lock (gate)
        {
            if (subnets is not null && clock.GetElapsedTime(subnetsAt) < MaxAge) return subnets;
            subnetsAt = clock.GetTimestamp();
            try
            {
                return subnets =
                [
                    .. NetworkInterface.GetAllNetworkInterfaces()
                        .SelectMany(static link => link.GetIPProperties().UnicastAddresses)
                        .Where(static own => own.PrefixLength > 0)
                        .Select(static own => new IPNetwork(own.Address, own.PrefixLength)),
                ];
            }
            catch (NetworkInformationException)
            {
                return subnets = []; // a sandbox without netlink
            }
        }
    }
}
