namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>Converts the certificates that hosts and streams use.</summary>
internal sealed class CertificateImport(NpmData data, NpmSettings settings, NpmReport report)
{
    private const string LetsEncrypt = "https://acme-v02.api.letsencrypt.org/directory";

    private readonly ILookup<int, NpmRow> rows = data.Rows("certificate").ToLookup(static row => row.Id);
    private readonly Dictionary<int, DeclaredCertificate> used = [];
    private readonly UniqueNames ids = new();

    public IEnumerable<DeclaredCertificate> Certificates => used.Values;

    /// <summary>The name of the certificate of a host or stream; null if it has none.</summary>
    /// <param name="hosts">What a substitute must cover.</param>
    /// <param name="isServed">False if the user is disabled. Those come last.</param>
    public string? Use(NpmRow user, ImmutableArray<string> hosts, bool isServed)
    {
        var id = user.Number("certificate_id");
        if (id == 0) return null;
        // Without any certificate, a site that has had TLS would be served in the clear.
        var row = rows[id].FirstOrDefault() ?? new("certificate", new() { ["id"] = $"{id}" });
        if (!used.TryGetValue(id, out var certificate)) used[id] = certificate = Convert(row, hosts, isServed);
        return certificate.Name;
    }

    public void ReportUnused()
    {
        foreach (var row in data.Rows("certificate").Where(row => !used.ContainsKey(row.Id)))
            report.Add(row.Subject, NpmOutcome.Skipped, "no host or stream uses it");
    }

    private DeclaredCertificate Convert(NpmRow row, ImmutableArray<string> hosts, bool isServed)
    {
        var stored = string.Join('\n', row.Meta.Text("certificate"), row.Meta.Text("intermediate_certificate"),
            row.Meta.Text("certificate_key"));
        var (pem, covered) = new[] { data.Files.GetValueOrDefault($"npm-{row.Id}", ""), stored }
            .Select(text => (Pem: (string?)text, Names: settings.NamesOf(text)))
            .FirstOrDefault(static candidate => candidate.Names is not null);
        var isAcme = row.Text("provider") == "letsencrypt";
        ImmutableArray<string> names = covered ?? (isAcme && row.Items("domain_names") is [_, ..] listed
            ? [.. listed] : hosts);
        var certificate = new DeclaredCertificate(ids.Take(names.FirstOrDefault(""), "certificate")) { Pem = pem };
        var replace = $"`ha-agent certificate add {certificate.Name} --replace`";
        if (isAcme && (pem is not null || isServed) && AcmeOf(row) is { } acme)
        {
            report.Add(row.Subject, pem is null ? NpmOutcome.Changed : NpmOutcome.Translated,
                $"certificate {certificate.Name}, " + (pem is not null ? "which the cluster renews"
                    : "which is ordered again, because its files are missing or have expired; until then, clients get "
                        + "a placeholder. To avoid that, copy the folder letsencrypt too"));
            return certificate with { Source = CertificateSource.Acme, Names = names, Acme = acme };
        }

        if (pem is null)
        {
            report.Add(row.Subject, NpmOutcome.Changed, $"certificate {certificate.Name} is self-signed, because the "
                + $"original is missing, invalid or expired; replace it with {replace}");
            return certificate with { Source = CertificateSource.SelfSigned, Names = names };
        }

        report.Add(row.Subject, isAcme ? NpmOutcome.Changed : NpmOutcome.Translated, $"certificate {certificate.Name}"
            + (isAcme ? " is not renewed, because its email address or DNS credentials could not be converted; order "
                + $"it with {replace} and --acme before it expires" : ""));
        return certificate;
    }

    // Later versions take the owner's address, and imply the acceptance of the terms.
    private AcmeSettings? AcmeOf(NpmRow row)
    {
        var meta = row.Meta;
        var email = data.Rows("user").Where(user => user.Id == row.Number("owner_user_id"))
            .Select(static owner => owner.Text("email")).Prepend(meta.Text("letsencrypt_email"))
            .FirstOrDefault(static text => text.Contains('@', StringComparison.Ordinal));
        if (email is null) return null;
        var renewal = CertbotCredentials.Read(data.Files.GetValueOrDefault($"renewal/npm-{row.Id}.conf", ""));
        var acme = new AcmeSettings
        {
            Email = email.Trim(), AcceptTerms = true,
            Directory = renewal["server"].FirstOrDefault(static url => url != LetsEncrypt),
        };
        if (!meta.Flag("dns_challenge")) return acme;
        var provider = meta.Text("dns_provider");
        // A token is often replaced in the file alone.
        var file = data.Files.GetValueOrDefault($"credentials/credentials-{row.Id}")
            ?? meta.Text("dns_provider_credentials");
        return CertbotCredentials.Convert(provider, file) is { } variables
            ? acme with { Challenge = AcmeChallenge.Dns, DnsProvider = provider, DnsCredentials = variables } : null;
    }
}
