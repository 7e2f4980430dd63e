using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Decides who may state a client's address with the PROXY protocol. The services of a port can name different proxies,
/// so the frontend only notes the sender, and each backend judges it.
/// </summary>
internal static class ProxySenders
{
    /// <summary>The options of a relay's server. Its own PROXY header names the client, and this the sender.</summary>
    public const string RelayOptions = " proxy-v2-options unique-id";

    private const string Variable = "sess.ha_sender";

    public static readonly ImmutableArray<string> PrivateNetworks =
    [
        "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "169.254.0.0/16", "127.0.0.0/8",
        "fc00::/7", "fe80::/10", "::1",
    ];

    /// <summary>Whether a service has the PROXY protocol without proxies, which only a stored one can.</summary>
    public static bool AreUnnamed(ServiceDefinition service) => service is { AcceptProxy: true, TrustedProxies: null };

    /// <summary>Defines a named condition for the sender's address.</summary>
    public static void WriteCondition(string acl, ImmutableArray<string> networks, HaproxyWriter output) =>
        output.Networks(acl, networks, $"var({Variable}) -m ip");

    public static void WriteOuter(HaproxyWriter output) => output.Line($"unique-id-format %[var({Variable})]");

    /// <param name="isTest">The condition for the socket of tests, which name their proxy as a relay does.</param>
    public static void WriteFrontend(
        List<ServiceDefinition> services, bool isInner, string? isTest, HaproxyWriter output)
    {
        output.Line(isInner ? $"tcp-request session set-var({Variable}) fc_pp_unique_id"
            : $"tcp-request connection set-var({Variable}) fc_src");
        if (isTest is not null) output.Line($"tcp-request session set-var({Variable}) fc_pp_unique_id if {isTest}");
        // Raw lines can act on the stated address before any backend has judged its sender.
        if (services.TrueForAll(static service => service.FrontendLines.IsEmpty) || services.Exists(AreUnnamed)) return;
        var networks = services.SelectMany(static service => service.TrustedProxies!.Networks);
        WriteCondition("ha_sender", [.. networks.Distinct()], output);
        output.Line("tcp-request session reject unless ha_sender");
    }

    /// <summary>The first rule of a backend.</summary>
    public static void WriteRejection(ServiceDefinition service, HaproxyWriter output)
    {
        if (service is not { AcceptProxy: true, TrustedProxies: { } proxies }) return;
        WriteCondition("ha_sender", proxies.Networks, output);
        output.Mark(RequestRule.Handshake, service.Mode);
        output.Line($"{AccessLines.Reject(service, 403)} unless ha_sender");
    }

    /// <summary>
    /// Without named proxies, rejecting a public sender could cut off the real one. Servers see its own address.
    /// </summary>
    public static void WriteUnnamed(ServiceDefinition service, HaproxyWriter output)
    {
        if (!AreUnnamed(service)) return;
        WriteCondition("ha_sender", PrivateNetworks, output);
        output.Line($"{RequestRules(service.Mode)} set-src var({Variable}) unless ha_sender");
    }
}
