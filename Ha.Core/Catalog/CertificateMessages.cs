namespace Ha.Core.Catalog;

/// <summary>Messages about managed certificates and their ACME orders. They are clauses without a period.</summary>
public static class CertificateMessages
{
    /// <summary>A health problem: the most urgent failing order, and the number of others.</summary>
    public static Message CertificateOrderFailing(string certificate, Message served, string output, int others) =>
        Message.Of($"the ACME order for certificate {certificate}{More(others)} failed, and {served}"
            + $"; output: {output:text}");

    /// <summary>What clients receive before the first order has succeeded.</summary>
    public static Message CertificatePlaceholderServed() => Message.Of($"clients receive a self-signed placeholder");

    /// <summary>What they receive while a renewal fails.</summary>
    public static Message CertificateCurrentServed(Message validity) => Message.Of($"the current one {validity}");

    /// <summary>The remedy for a failing order.</summary>
    public static Message CertificateOrderRemedy(string certificate) =>
        Message.Of($"correct the cause, then wait for the retry or run 'ha-agent certificate renew {certificate}'");

    /// <summary>A health problem: the certificate that expires first, and the number of others.</summary>
    public static Message CertificateExpiring(string certificate, Message validity, int others) =>
        Message.Of($"certificate {certificate}{More(others)} {validity}");

    /// <summary>Its remedy.</summary>
    public static Message CertificateExpiryRemedy(string certificate, bool isUploaded) => isUploaded
        ? Message.Of($"run 'ha-agent certificate add {certificate} --replace --file FILE', or remove the certificate")
        : Message.Of($"run 'ha-agent certificate renew {certificate}', or remove the certificate");

    /// <summary>A node lacks the ACME client.</summary>
    public static Message CertificateClientMissing(string node) =>
        Message.Of($"{node} cannot order ACME certificates, because lego is not installed there");

    /// <summary>Its remedy.</summary>
    public static Message CertificateClientRemedy() => Message.Of($"install the package lego on every node");

    /// <summary>A node cannot read the certificates, or cannot pass one to its dashboard.</summary>
    public static Message CertificateStorageFailed(string node, string cause) =>
        Message.Of($"{node} cannot read or write a file of the managed certificates: {cause:text}");

    /// <summary>Its remedy.</summary>
    public static Message CertificateStorageRemedy(string node) =>
        Message.Of($"check the disks and their free space on {node}");

    /// <summary>Why an order failed: the client could not run, or left no usable certificate.</summary>
    public static Message CertificateClientFailed(string node, string cause) =>
        Message.Of($"lego failed on {node}: {cause:text}");

    /// <summary>Why an order failed: the client did not end.</summary>
    public static Message CertificateClientTimedOut(string node, int minutes) =>
        Message.Of($"lego on {node} did not finish within {minutes} min");

    /// <summary>Why an order failed: the client does not know the DNS provider.</summary>
    public static Message CertificateProviderMissing(string node, string provider) =>
        Message.Of($"lego on {node} has no DNS provider '{provider}'. Check the name with 'lego dnshelp'. Debian's "
            + $"build omits some of the listed providers; for those, install lego 4 as /usr/local/bin/lego");

    /// <summary>Why an order failed: the authority did not get the response to its HTTP-01 challenge.</summary>
    public static Message CertificateChallengeFailed(string cause, string rule) =>
        Message.Of($"{cause:text}. Each name must lead to port 80 of a virtual IP. If your own HAProxy configuration "
            + $"binds that port, make this the first rule of its frontend: {rule:text}");

    /// <summary>Why an order is incomplete: its rollout fails.</summary>
    public static Message CertificateRolloutFailed(string cause) =>
        Message.Of($"the rollout of its files failed and is being retried: {cause:text}");

    private static string More(int others) => others == 0 ? "" : $" (and {others} more)";
}
