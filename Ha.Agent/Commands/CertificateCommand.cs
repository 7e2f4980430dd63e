using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>
/// The commands below <c>certificate</c> (docs/operating/certificates.md). Each returns its exit code.
/// </summary>
internal sealed class CertificateCommand(RolloutClient client)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    public int List() => client.Print(All(), HaJson.Default.ImmutableArrayManagedCertificate, Table);

    public int Show(string name) => client.Print(Find(name), HaJson.Default.ManagedCertificate, Details);

    public int ShowDashboard() => client.Print(
        new DashboardCertificate { Name = All().FirstOrDefault(static certificate => certificate.IsDashboard)?.Name },
        HaJson.Default.DashboardCertificate,
        static selected => $"{selected.Name ?? "The dashboard and the API use each node's own certificate."}\n");

    public int ListProviders(string? code) => client.Print(
        client.Send(new CertificateRequestMessage { Action = CertificateAction.DnsProviders, Name = code }).DnsProviders
            ?? throw new RequestFailedException("the agent's response has no DNS providers"),
        HaJson.Default.ImmutableArrayDnsProvider,
        providers => code is null ? string.Concat(providers.Select(static provider => $"{provider.Code}\n"))
            : new StringBuilder().AppendTable(["VARIABLE", "KIND", "MEANING"],
                from variable in providers[0].Fields
                select new[] { variable.Name, variable.IsCredential ? "credential" : "optional", variable.Description })
                .ToString());

    public int Change(CertificateAction action, string? name, CertificateSettings? settings = null) =>
        client.Follow(client.Send(new CertificateRequestMessage { Action = action, Name = name, Settings = settings }));

    /// <summary>Creates or renews a certificate. Waiting includes the ACME order, which follows the rollout.</summary>
    public int Obtain(CertificateAction action, string name, CertificateSettings? settings)
    {
        var clock = Stopwatch.StartNew();
        var code = Change(action, name, settings);
        if (code == ExitCode.Done && (client.Wait || settings?.Source == CertificateSource.Acme))
            FollowOrder(name, clock);
        return code;
    }

    /// <summary>Waits for an order, or says how to see its outcome.</summary>
    public void FollowOrder(string name, Stopwatch clock)
    {
        if (client.Wait) AwaitOrder(name, clock);
        else Note($"{name}: the ACME order follows; {Progress(name)}");
    }

    /// <summary>Waits for those of these certificates whose ACME order is due or has failed.</summary>
    /// <exception cref="CommandException">An order has failed, or the time is over.</exception>
    public void AwaitOrders(IReadOnlyCollection<string> names)
    {
        var clock = Stopwatch.StartNew();
        foreach (var certificate in All().Where(one => names.Contains(one.Name) && one.Source == CertificateSource.Acme
            && (one.IsOrdering || one.State is CertificateState.Pending or CertificateState.Failing)))
            AwaitOrder(certificate.Name, clock);
    }

    private static string Progress(string name) => $"'ha-agent certificate show {name}' shows its progress";

    private void AwaitOrder(string name, Stopwatch clock)
    {
        var certificate = Find(name);
        if (certificate.IsOrdering) Note($"{name}: waiting for the ACME authority");
        for (; certificate.IsOrdering && clock.Elapsed < client.Timeout; certificate = Find(name))
            Thread.Sleep(PollInterval);
        if (certificate is { IsOrdering: false, Problem: { } problem })
            throw new CommandException($"the order of {name} failed and will be retried: {problem}", ExitCode.Failed);
        if (certificate.IsOrdering || certificate.State == CertificateState.Pending)
            throw new CommandException($"the order of {name} has not finished yet; {Progress(name)}", ExitCode.Failed);
        Note($"{name}: issued by {certificate.Issuer} for {ValueText.Some(certificate.Names)}, "
            + $"valid until {Time(certificate.NotAfter)}");
    }

    /// <summary>Uploads files in batches of one rollout each, and stops at the first batch that fails.</summary>
    public int Import(CertificateAction action, string[] files)
    {
        var all = Array.ConvertAll(files, static file =>
            new NamedCertificate(Path.GetFileNameWithoutExtension(file), CertificateOptions.Upload(file)));
        if (all.GroupBy(static upload => upload.Name).FirstOrDefault(static same => same.Count() > 1) is { } twice)
            throw new CommandException($"several files would be named {twice.Key}; rename one", ExitCode.Usage);
        var sent = 0;
        foreach (var batch in all.Chunk(CertificateRequestMessage.MaxBatch))
        {
            Note($"importing {sent + 1} to {sent + batch.Length} of {all.Length}");
            sent += batch.Length;
            var reply = client.Send(new CertificateRequestMessage { Action = action, Batch = [.. batch] });
            var code = (client with { Wait = client.Wait || sent < all.Length }).Follow(reply);
            if (code != ExitCode.Done) return code;
        }

        return ExitCode.Done;
    }

    private void Note(string line)
    {
        if (!client.Json) client.Output.WriteLine(line);
    }

    private ImmutableArray<ManagedCertificate> All() =>
        client.Send(new CertificateRequestMessage { Action = CertificateAction.List }).Certificates
        ?? throw new RequestFailedException("the agent's response has no certificates");

    private ManagedCertificate Find(string name) => All().FirstOrDefault(certificate => certificate.Name == name)
        ?? throw new CommandException(
            $"there is no certificate {name}; see 'ha-agent certificate list'", ExitCode.Refused);

    private static string Table(ImmutableArray<ManagedCertificate> certificates) => certificates.IsEmpty
        ? "No certificate is managed. 'ha-agent certificate add --help' shows how to add one.\n"
        : new StringBuilder()
            .AppendTable(["CERTIFICATE", "STATE", "EXPIRES", "NAMES", "ISSUER", "USED BY"],
                certificates.Select(static certificate => new[]
                {
                    certificate.Name, State(certificate), Time(certificate.NotAfter), ValueText.Some(certificate.Names),
                    certificate.Issuer, ValueText.Some(Users(certificate)),
                }))
            .AppendSection("Failed orders", certificates.Where(static certificate => certificate.Problem is not null)
                .Select(static certificate => $"{certificate.Name}: {certificate.Problem}"))
            .AppendSection("Warnings", certificates.Where(static certificate => certificate.LacksChain)
                .Select(static certificate => $"{certificate.Name}: {Warning(certificate)}")).ToString();

    private static string? Warning(ManagedCertificate certificate) =>
        certificate.LacksChain ? $"{CertificateMessages.CertificateLacksChain().Text}." : null;

    private static string Details(ManagedCertificate certificate)
    {
        var acme = certificate.Acme;
        (string Label, string? Value)[] rows =
        [
            ("Certificate", certificate.Name), ("State", State(certificate)),
            ("Source", ValueText.Of(certificate.Source)),
            ("Names", string.Join(' ', certificate.Names)), ("Issuer", certificate.Issuer),
            ("Valid", $"{Time(certificate.NotBefore)} to {Time(certificate.NotAfter)}"),
            ("SHA-256", certificate.Fingerprint), ("File", certificate.Path),
            ("Used by", string.Join(' ', Users(certificate).DefaultIfEmpty("-"))),
            ("Authority", acme is null ? null : acme.Directory ?? "Let's Encrypt"), ("Contact", acme?.Email),
            ("Challenge", acme is null ? null : ValueText.Of(acme.Challenge)), ("DNS provider", acme?.DnsProvider),
            ("EAB key ID", acme?.EabKeyId),
            ("Next order", certificate.NextOrder is { } next ? Time(next) : null), ("Problem", certificate.Problem),
            ("Warning", Warning(certificate)),
        ];
        return string.Concat(
            rows.Where(static row => row.Value is not null).Select(static row => $"{row.Label,-14}{row.Value}\n"));
    }

    private static string State(ManagedCertificate certificate) =>
        ValueText.Of(certificate.State).ToUpperInvariant() + (certificate.IsOrdering ? ", ordering" : "");

    private static ImmutableArray<string> Users(ManagedCertificate certificate) =>
        certificate.IsDashboard ? certificate.Services.Insert(0, "(dashboard)") : certificate.Services;

    private static string Time(DateTimeOffset at) => at.ToLocalTime().ToString("yyyy-MM-dd HH:mm");
}
