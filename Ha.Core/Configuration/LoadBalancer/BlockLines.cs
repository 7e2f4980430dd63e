namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The rule that rejects blocked clients behind a proxy, whose addresses the kernel does not see. Each node writes its
/// own map, and names it in <see cref="PathVariable"/>; one that has never had a block needs no file.
/// </summary>
public static class BlockLines
{
    public const string PathVariable = "HA_BLOCKS", NoFile = "/dev/null";

    /// <summary>The value of a blocked network. Any other exempts a part of one.</summary>
    public const string Blocked = "1";

    public static bool AreNeeded(ServiceDefinition service) =>
        service is { Mode: not ServiceMode.Forward } and ({ TrustedProxies: not null } or { AcceptProxy: true });

    /// <summary>Must follow the rules that decide who the client is.</summary>
    internal static void Write(ServiceDefinition service, HaproxyWriter output)
    {
        if (!AreNeeded(service)) return;
        output.Mark(RequestRule.Blocked, service.Mode);
        output.Line(AccessLines.Reject(service, 403)
            + $" if {{ \"src,map_ip(${{{PathVariable}-{NoFile}}})\" -m str {Blocked} }}");
    }
}
