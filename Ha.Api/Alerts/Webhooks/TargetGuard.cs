using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Prevents SSRF: an API client must not use webhooks to reach what only this node can reach. Addresses are checked at
/// connection time, which defeats DNS rebinding.
/// </summary>
/// <param name="virtualAddresses">The virtual IPs, any of which may move to this machine.</param>
internal sealed class TargetGuard(WebhookOptions options, Func<IEnumerable<string>> virtualAddresses)
{
    private const int MaxUrl = 2048;

    private static readonly ImmutableArray<IPNetwork> Never =
    [
        IPNetwork.Parse("0.0.0.0/8"), IPNetwork.Parse("169.254.0.0/16"), IPNetwork.Parse("100.100.100.200/32"),
        IPNetwork.Parse("224.0.0.0/4"), IPNetwork.Parse("240.0.0.0/4"), IPNetwork.Parse("::/128"),
        IPNetwork.Parse("fe80::/10"), IPNetwork.Parse("ff00::/8"), IPNetwork.Parse("fd00:ec2::254/128"),
        IPNetwork.Parse("64:ff9b::/96"), IPNetwork.Parse("2002::/16"),
    ];

    private static readonly ImmutableArray<IPNetwork> Private =
    [
        IPNetwork.Parse("10.0.0.0/8"), IPNetwork.Parse("172.16.0.0/12"), IPNetwork.Parse("192.168.0.0/16"),
        IPNetwork.Parse("100.64.0.0/10"), IPNetwork.Parse("fc00::/7"),
    ];

    /// <summary>Whether the cluster has a mail server, which replaces that of the options.</summary>
    public required Func<bool> HasClusterMailServer { get; init; }

    /// <summary>The guard for a change that also sets or removes the mail server.</summary>
    public TargetGuard Assuming(bool hasMailServer) =>
        new(options, virtualAddresses) { HasClusterMailServer = () => hasMailServer };

    /// <summary>Validates a URL without a DNS lookup. Returns the error, or null.</summary>
    public string? Check(string url)
    {
        if (url.StartsWith(MailRequest.Scheme, StringComparison.Ordinal))
        {
            return !System.Net.Mail.MailAddress.TryCreate(url[MailRequest.Scheme.Length..], out _)
                ? "A mailto: URL must contain exactly one e-mail address."
                : HasClusterMailServer() || options.MailServer is not null ? null
                : "E-mail requires a mail server. Set one on the dashboard's Alerts page under Settings, or with "
                    + "'ha-agent alert-settings mail-server HOST'.";
        }

        if (url.Length > MaxUrl || !Uri.TryCreate(url, UriKind.Absolute, out var target)
            || target.Scheme is not ("http" or "https") || target.Host.Length == 0)
            return $"Must be an absolute http or https URL of at most {MaxUrl} characters.";
        if (target.UserInfo.Length > 0 || target.Fragment.Length > 0)
            return "The URL must not contain a user name or a fragment.";
        return IPAddress.TryParse(target.DnsSafeHost, out var address) ? WhyRefused(address)
            : target.IsLoopback ? WhyRefused(IPAddress.Loopback) : null;
    }

    public ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancel) =>
        ConnectAsync(context.DnsEndPoint.Host, context.DnsEndPoint.Port, cancel);

    /// <summary>Connects to the first allowed address that responds.</summary>
    public async ValueTask<Stream> ConnectAsync(string host, int port, CancellationToken cancel)
    {
        var addresses = await Dns.GetHostAddressesAsync(host, cancel);
        var allowed = addresses.Where(address => WhyRefused(address) is null).ToArray();
        if (allowed.Length == 0)
            throw new HttpRequestException(addresses.Length == 0
                ? $"{host} does not resolve to an address."
                : $"{host} resolves to {addresses[0]}: {WhyRefused(addresses[0])}");
        // Shorter than the attempt's timeout, so that the error lists the addresses tried.
        var limit = TimeSpan.FromSeconds(options.AttemptSeconds * 0.75);
        return new NetworkStream(await HappyEyeballs.ConnectAsync(allowed, port, limit, cancel), ownsSocket: true);
    }

    private bool IsThisMachine(IPAddress address) => IPAddress.IsLoopback(address)
        || virtualAddresses().Any(one => IPAddress.TryParse(one, out var known) && known.Equals(address))
        || NetworkInterface.GetAllNetworkInterfaces().SelectMany(static nic => nic.GetIPProperties().UnicastAddresses)
            .Any(own => own.Address.Equals(address));

    internal string? WhyRefused(IPAddress given)
    {
        var address = given.IsIPv4MappedToIPv6 ? given.MapToIPv4() : given;
        if (Never.Any(network => network.Contains(address)))
            return "link-local, metadata, multicast and translated addresses are never allowed.";
        if (!options.AllowLoopback && IsThisMachine(address))
            return "this node's addresses and virtual IPs require the setting Webhooks:AllowLoopback.";
        return Private.Any(network => network.Contains(address)) && !options.AllowPrivateNetworks
            ? "private networks require the setting Webhooks:AllowPrivateNetworks." : null;
    }
}
