using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Gives an order without an email address the ACME settings of a certificate that the cluster has.</summary>
internal static class KnownAccounts
{
    /// <summary>A DNS challenge is repeated only within its domain. Other names get HTTP-01.</summary>
    public static AcmeSettings? Complete(
        AcmeSettings? given, string name, ImmutableArray<string> names, CertificateInventory inventory)
    {
        if (!string.IsNullOrEmpty(given?.Email)) return given;
        bool Fits(StoredCertificate stored) => stored.Name == name || ProvesByDns(stored.Acme!, names);
        var known = inventory.All.Where(static stored => stored.Acme is not null)
            .Where(stored => given?.Directory is null || given.Directory == stored.Acme!.Settings.Directory)
            .MaxBy(stored => (stored.Name == name, Fits(stored), !stored.Facts.IsPlaceholder, stored.Facts.NotBefore));
        if (known?.Acme?.Settings is not { } account)
        {
            return given is null ? null : throw new CertificateException("/acme/email", "the cluster has no account "
                + "with this ACME authority yet; give an email address and accept the terms, which is needed once");
        }

        return given is { Challenge: AcmeChallenge.Dns }
            ? account with
            {
                Challenge = AcmeChallenge.Dns, DnsProvider = given.DnsProvider, DnsResolvers = given.DnsResolvers,
                SkipPropagationCheck = given.SkipPropagationCheck,
                DnsCredentials = given.DnsCredentials.IsEmpty && given.DnsProvider == account.DnsProvider
                    ? account.DnsCredentials : given.DnsCredentials,
            }
            : Fits(known) ? account : account with { Challenge = AcmeChallenge.Http, DnsProvider = null };
    }

    private static bool ProvesByDns(AcmeRecord record, ImmutableArray<string> names) =>
        record.Settings.Challenge == AcmeChallenge.Dns && names.All(name =>
            record.Names.Any(known => $".{name}".EndsWith($".{DomainOf(known)}", StringComparison.Ordinal)));

    private static string DomainOf(string name) => name.Count('.') > 1 ? name.Split('.', 2)[1] : name;
}
