using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The TLS options of a frontend: the certificate and the client authorities of each host name.</summary>
internal sealed class BindCertificates(
    string frontend, ImmutableArray<ServiceDefinition> services, RenderContext context, HaproxyWriter output)
{
    private const int NamesPerLine = 100;

    private readonly CertificateChoice choice = new(services, context.Certificates);
    private readonly List<ServiceDefinition> verifying =
        [.. services.Where(static service => ClientVerification.AuthoritiesOf(service) is not null)];

    /// <summary>Writes the files and comments, and returns the options for the <c>bind</c> line.</summary>
    public string Write(string address) => (verifying.Count == 0 && choice.All is [var only]
        ? $"ssl crt {Quote(context.CertificatePath(only))}"
        : $"ssl crt-list {Quote(WriteList(address))}") + Tickets();

    // A resumed client is not verified again, so with lasting keys it would outlive the removal of its authority.
    private string Tickets() => ClientVerification.ForbidsResumption(verifying) ? " no-tls-tickets"
        : verifying.Count == 0 && context.TicketKeys is { } keys ? $" tls-ticket-keys {Quote(keys)}" : "";

    private string WriteList(string address)
    {
        var served = choice.Names.SelectMany(choice.For, static (host, certificate) => (host, certificate)).ToList();
        var exact = served.Where(static entry => entry.host[0] != '*').ToList();
        var exactByWildcard =
            exact.ToLookup(static entry => CertificateChoice.WildcardOf(entry.host), static entry => entry.host);
        // The first line is the default, and its filter keeps its own names out of the choice.
        var list = new StringBuilder();
        Add(choice.Default(address), Verification(null), "!*", "other names");
        foreach (var hosts in exact.GroupBy(
            entry => (entry.certificate, Options: Verification(entry.host)), static entry => entry.host))
        {
            foreach (var chunk in hosts.Chunk(NamesPerLine).Select(static chunk => string.Join(' ', chunk)))
                Add(hosts.Key.certificate, hosts.Key.Options, chunk, chunk);
        }

        // Unless a name is excluded, HAProxy prefers a wildcard's EC certificate to its own RSA certificate.
        foreach (var (wildcard, certificate) in served.Except(exact))
        {
            Add(certificate, Verification(wildcard),
                string.Join(" !", exactByWildcard[wildcard].Distinct().Prepend(wildcard)), wildcard);
        }

        return output.AddFile($"lists/{frontend}.certificates", list.ToString());

        // The comments make a changed certificate visible in this file's diff.
        void Add(string certificate, string options, string filters, string comment)
        {
            list.Append($"{context.CertificatePath(certificate)} {options}{filters}\n");
            output.Line($"# {comment} -> certificate {certificate} {options}".TrimEnd());
        }
    }

    // Optional, because another path of the same name may belong to an open service.
    private string Verification(string? name) => ClientVerification.AuthoritiesFor(verifying, name) is { } pem
        ? $"[ca-file {output.AddAuthorities(pem)} verify optional] " : "";
}
