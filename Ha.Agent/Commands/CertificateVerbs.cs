using System.CommandLine;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class CertificateVerbs
{
    public static Command Build()
    {
        var name = Required("NAME", "Name by which services refer to the certificate");
        var source = new CertificateOptions();
        var provider = Optional("PROVIDER", "Provider whose variables to list");
        var replace = Flag("--replace", "Replace a certificate that has this name");
        var files = new Argument<string[]>("FILE...")
        {
            Description = "Files that each hold a certificate and its unencrypted key; shop.pem becomes shop",
            Arity = ArgumentArity.OneOrMore,
        };
        return Family("certificate", "Upload, order and renew the TLS certificates of all nodes",
        [
            CertificateVerb("add", "Upload a certificate, sign one, or order one by ACME",
                (certificates, line) => certificates.Obtain(
                    line.GetValue(replace) ? CertificateAction.Put : CertificateAction.Add,
                    line.GetRequiredValue(name), source.Read(line)),
                [.. source.All, replace, .. RolloutOptions, name]),
            CertificateVerb("import", "Upload many certificates, named after their files",
                (certificates, line) => certificates.Import(
                    line.GetValue(replace) ? CertificateAction.Put : CertificateAction.Add,
                    line.GetRequiredValue(files)),
                [replace, .. RolloutOptions, files]),
            CertificateVerb("list", "List the certificates with their names, expiry and users",
                static (certificates, _) => certificates.List(), AsJson),
            CertificateVerb("show", "Show a certificate's details and the state of its renewal",
                (certificates, line) => certificates.Show(line.GetRequiredValue(name)), AsJson, name),
            CertificateVerb("renew", "Renew an ACME or self-signed certificate immediately",
                (certificates, line) =>
                    certificates.Obtain(CertificateAction.Renew, line.GetRequiredValue(name), settings: null),
                [.. RolloutOptions, name]),
            CertificateVerb("remove", "Remove a certificate that is not in use",
                (certificates, line) => certificates.Change(CertificateAction.Remove, line.GetRequiredValue(name)),
                [.. RolloutOptions, name]),
            SelectDashboardCertificate(),
            CertificateVerb("providers", "List the DNS providers that this node can use, or the variables of one",
                (certificates, line) => certificates.ListProviders(line.GetValue(provider)), AsJson, provider),
        ]);
    }

    private static Command SelectDashboardCertificate()
    {
        var name = Optional("NAME", "Certificate to use. Default: print the current one");
        var none = Flag("--none", "Use only each node's own certificate");
        return CertificateVerb("dashboard", "Select the certificate of the dashboard and the API",
            (certificates, line) => (line.GetValue(name), line.GetValue(none)) switch
            {
                (null, false) => certificates.ShowDashboard(),
                (not null, true) => throw UsageError("pass either a NAME or --none"),
                (var chosen, _) => certificates.Change(CertificateAction.UseForDashboard, chosen),
            }, [none, .. RolloutOptions, name]);
    }

    private static Command CertificateVerb(
        string name, string description, Func<CertificateCommand, ParseResult, int> run, params Symbol[] symbols) =>
        Verb(name, description, (paths, line) => run(new(Client(paths, line)), line), symbols);
}
