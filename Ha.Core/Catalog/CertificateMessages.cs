namespace Ha.Core.Catalog;

/// <summary>Messages about managed certificates and their ACME orders. They are clauses without a period.</summary>
public static class CertificateMessages
{
    /// <summary>A health problem: the most urgent failing order, and the number of others.</summary>
    public static Message CertificateOrderFailing(string certificate, Message served, string output, int others) =>
        Message.Of($"the ACME order for certificate {certificate}{More(others)} failed, and {served}"
            + $"{(output.Length > 0 ? $"; output: {output}" : "")}");

    public static Message CertificatePlaceholderServed() => Message.Of($"it is still a self-signed placeholder");

    public static Message CertificateCurrentServed(Message validity) => Message.Of($"the current one {validity}");

    public static Message CertificateOrderRemedy(string certificate) =>
        Message.Of($"correct the cause, then wait for the retry or run 'ha-agent certificate renew {certificate}'");

    /// <summary>A health problem: the certificate that expires first, and the number of others.</summary>
    public static Message CertificateExpiring(string certificate, Message validity, int others) =>
        Message.Of($"certificate {certificate}{More(others)} {validity}");

    public static Message CertificateValidity(Message validity, bool endsWithIssuer) =>
        endsWithIssuer ? Message.Of($"{validity}, with its issuer's certificate") : Message.Of($"{validity}");

    public static Message CertificateExpiryRemedy(string certificate, bool isUploaded) => isUploaded
        ? Message.Of($"run 'ha-agent certificate add {certificate} --replace --file FILE', or remove the certificate")
        : Message.Of($"run 'ha-agent certificate renew {certificate}', or remove the certificate");

    public static Message CertificateClientMissing(string node) =>
        Message.Of($"{node} cannot order ACME certificates, because lego is not installed there");

    public static Message CertificateClientRemedy() =>
        Message.Of($"install lego 4 on every node: Debian's package lego, or a download as /usr/local/bin/lego");

    public static Message CertificateClientTooNew(string node, string program) => Message.Of(
        $"{program} on {node} is lego 5 or later, whose options differ. Replace it with lego 4, such as 4.35.2");

    public static Message CertificateStorageFailed(string node, string cause) =>
        Message.Of($"{node} cannot read or write a file of the managed certificates: {cause:text}");

    public static Message CertificateStorageRemedy(string node) =>
        Message.Of($"check the disks and their free space on {node}");

    public static Message CertificateClientFailed(string node, string cause) =>
        Message.Of($"lego failed on {node}: {cause:text}");

    public static Message CertificateClientTimedOut(string node, int minutes) =>
        Message.Of($"lego on {node} did not finish within {minutes} min");

    public static Message CertificateProviderMissing(string node, string provider) =>
        Message.Of($"lego on {node} has no DNS provider '{provider}'. Choose one that 'ha-agent certificate "
            + $"providers' lists, or install a build of lego 4 that has it as /usr/local/bin/lego");

    public static Message CertificateExpiredInUse(string service, string certificate, int others) =>
        Message.Of($"clients reject service {service}, because its certificate {certificate} has expired"
            + $"{OtherServices(others):text}");

    public static Message CertificatePlaceholderInUse(string service, string certificate, int others) =>
        Message.Of($"clients reject service {service}, because the order for its certificate {certificate} has failed"
            + $"{OtherServices(others):text}");

    public static Message CertificateAwaited(string service, string certificate, int others) =>
        Message.Of($"clients reject service {service} until its certificate {certificate} has been issued"
            + $"{OtherServices(others):text}");

    public static Message CertificateAwaitedRemedy() =>
        Message.Of($"wait for the order, which 'ha-agent certificate list' shows");

    public static Message CertificateMismatchInUse(string service, string certificate, string host, int others) =>
        Message.Of($"clients reject service {service}, because its certificate {certificate} does not cover {host}"
            + $"{OtherServices(others):text}");

    public static Message CertificateLacksHost(string service, string certificate, string host, int others) =>
        Message.Of($"clients reject {host} of service {service}, because certificate {certificate} lacks that name"
            + $"{OtherServices(others):text}");

    public static Message CertificateMismatchRemedy(string service) =>
        Message.Of($"replace the certificate by one with that name (`ha-agent certificate add --replace`), or select "
            + $"another with `ha-agent service set {service} --certificate NAME`");

    public static Message CertificateLacksChain() =>
        Message.Of($"The certificate has no chain, so clients reject it unless they trust its issuer directly. Upload "
            + $"it with its intermediate certificates");

    public static Message CertificateChallengeFailed(string cause, string rule) =>
        Message.Of($"{cause:text}. Each name must lead to port 80 of a virtual IP. If your own HAProxy configuration "
            + $"binds that port, make this the first rule of its frontend: {rule:text}");

    public static Message CertificateRolloutFailed(string cause) =>
        Message.Of($"the rollout of its files failed and is being retried: {cause:text}");

    public static Message CertificateMakesWorse(string certificate, string evidence) =>
        Message.Of($"the issued certificate was not installed: {evidence:text}. If the change is intended, run "
            + $"'ha-agent certificate renew {certificate} --force'");

    private static string More(int others) => others == 0 ? "" : $" (and {others} more)";

    private static string OtherServices(int others) => others == 0 ? "" : $" (further services affected: {others})";
}
