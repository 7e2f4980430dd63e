namespace Ha.Core.Catalog;

public static class HaproxyFileMessages
{
    public static WaitCondition HaproxyFileCondition(string path) => new(WaitKind.File, path, Message.Of($"{path}"));

    /// <summary>The configuration fails validation.</summary>
    public static WaitCondition HaproxyValidationCondition(string path, string output) =>
        new(WaitKind.ValidConfiguration, path, Message.Of($"a configuration that passes haproxy -c: {output:text}"));

    public static Message HaproxyValidationFailed(string config, string output) =>
        Message.Of($"{config:text} is rejected by haproxy -c: {output:text}.");

    public static Message HaproxyStartFailed(string output) => Message.Of($"HAProxy did not start: {output:text}.");

    public static Message HaproxyReloadSkipped(string output) =>
        Message.Of($"HAProxy was not reloaded and keeps its current configuration: {Clauses.WithPeriod(output)}");

    public static Message HaproxyReloadFailed(string output) =>
        Message.Of($"The reload failed. If the new process could not bind an address, all frontends refused "
            + $"connections for about two seconds. HAProxy keeps its previous configuration: {output:text}.");

    public static Message HaproxyTooOld(string version, string needed) =>
        Message.Of($"HAProxy {version} is too old for this service; install version {needed} or later on this node");

    public static Message HaproxyReloadedForNameServers(string resource, string node) =>
        Message.Of($"HAProxy {resource} on {node} was reloaded, because the name servers in /etc/resolv.conf changed.");

    public static Message HaproxyReloadedAutomatically(string resource, string node) =>
        Message.Of($"HAProxy {resource} on {node} was reloaded automatically: its configuration changed while the "
            + $"node held none of its virtual IPs.");

    public static Message HaproxyAutomaticReloadFailed(string resource, string node, string detail) =>
        Message.Of($"HAProxy {resource} on {node} could not load its changed configuration: "
            + $"{Clauses.WithPeriod(detail)}");

    public static Message HaproxyReloadPending(string resource, string node) =>
        Message.Of($"The configuration of HAProxy {resource} on {node} has changed on disk and takes effect at the "
            + $"next start. To apply it now, {HaproxyMessages.HaproxyReloadAdvice(resource, node)}.");

    public static Message HaproxyReloadNoLongerPending(string resource, string node) =>
        Message.Of($"HAProxy {resource} on {node} is running the configuration that is on disk.");

    public static Message HaproxyFileIgnored(string resource, string node, string path, string config) =>
        Message.Of($"HAProxy {resource} on {node} does not read {path}. Set the parameter config to `{config:text}`.");

    public static Message HaproxyNoFileIgnored(string resource, string node) =>
        Message.Of($"HAProxy {resource} on {node} no longer ignores any file in conf.d.");

    /// <summary>A certificate expires within two weeks, or has expired.</summary>
    public static Message HaproxyCertificateExpiring(
        string resource, string node, string path, string host, Message validity) =>
        Message.Of($"Certificate {path} ({host}) of HAProxy {resource} on {node} {validity}. Renew it.");

    public static Message HaproxyCertificateReplaced(string resource, string node, string path) =>
        Message.Of($"Certificate {path} of HAProxy {resource} on {node} was replaced or removed.");

    public static Message HaproxyCertificateExpires(DateTimeOffset expiry, TimeSpan remaining) =>
        Message.Of($"expires on {expiry:yyyy-MM-dd HH:mm} UTC, in "
            + $"{(remaining.Days < 2 ? $"{(int)remaining.TotalHours} h" : $"{remaining.Days} days")}");

    public static Message HaproxyCertificateExpired(DateTimeOffset expiry) =>
        Message.Of($"expired on {expiry:yyyy-MM-dd HH:mm} UTC");

    /// <summary>A health problem: the certificate that expires first, and the number of others.</summary>
    public static Message HaproxyCertificateProblem(string node, string path, Message validity, int others) =>
        Message.Of($"certificate {path} on {node} {validity}"
            + $"{(others == 0 ? "" : $" (and {others} more within 14 days)")}");

    public static Message HaproxyCertificateRemedy(string resource, string node) =>
        Message.Of($"renew the certificate, then {HaproxyMessages.HaproxyReloadAdvice(resource, node)}");

    public static Message HaproxyTooOldForProxies(string version, string oldest) => Message.Of(
        $"HAProxy {version} confuses the clients of a trusted proxy; install {oldest} or later, or trust no proxy");
}
