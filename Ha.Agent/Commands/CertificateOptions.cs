using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary>The options of <c>certificate add</c>. No secret is an argument, which other users could read.</summary>
internal sealed class CertificateOptions
{
    private readonly Option<string[]> files =
        Valued<string[]>("--file", "FILE", "Upload PEM, DER or PKCS#7 files, or one PKCS#12 file; repeatable");

    private readonly Option<string?> passwordFile =
        Valued("--password-file", "FILE", "Read the upload's password from this file. Default: prompt if needed");

    private readonly Option<bool> selfSigned = Flag("--self-signed", "Create a self-signed certificate");
    private readonly Option<bool> acme = Flag("--acme", "Order the certificate by ACME, and renew it automatically");
    private readonly Option<string[]> domains = Valued<string[]>("--domain", "NAME", "Cover this name; repeatable");

    private readonly Option<string?> email =
        Valued("--email", "ADDRESS", "Give the ACME authority this contact address. Default: the cluster's account");

    private readonly Option<bool> acceptTerms = Flag("--accept-terms", "Accept the ACME authority's terms of service");

    private readonly Option<string?> url =
        Valued("--acme-url", "URL", "Use this ACME directory. Default: Let's Encrypt");

    private readonly Option<string?> authority =
        Valued("--acme-ca", "FILE", "Trust the ACME directory's URL by this PEM certificate");

    private readonly Option<string?> eabKeyId =
        Valued("--eab-key-id", "ID", "Bind the ACME account to this external account of the authority");

    private readonly Option<string?> eabKeyFile =
        Valued("--eab-key-file", "FILE", "Read that account's MAC key from this file. Default: prompt");

    private readonly Option<string?> dns =
        Valued("--dns", "PROVIDER", "Use DNS-01 with one of 'certificate providers'. Default: HTTP-01");

    private readonly Option<string?> credentials =
        Valued("--dns-credentials", "FILE", "Read the provider's NAME=VALUE lines from this file. Default: prompt");

    private readonly Option<string[]> resolvers =
        Valued<string[]>("--dns-resolver", "HOST:PORT", "Query this name server for DNS-01; repeatable");

    private readonly Option<bool> skipPropagation =
        Flag("--skip-propagation-check", "Do not wait for the zone's authoritative servers");

    public Option[] All => [files, passwordFile, selfSigned, acme, domains, .. OfAcme, .. OfDns];

    /// <summary>Those of <c>service add</c>.</summary>
    public Option[] OfSite => [acme, email, acceptTerms, url, authority];

    private Option[] OfAcme => [email, acceptTerms, url, authority, eabKeyId, eabKeyFile, dns];

    private Option[] OfDns => [credentials, resolvers, skipPropagation];

    /// <summary>The settings of a command line, with the content of the files that it names.</summary>
    public CertificateSettings Read(ParseResult line)
    {
        if (new Option[] { files, selfSigned, acme }.Count(option => Has(line, option)) != 1)
            throw UsageError("pass exactly one of --file, --self-signed and --acme");
        Require(line, [passwordFile], files);
        Require(line, OfDns, dns);
        Require(line, [eabKeyFile], eabKeyId);
        Require(line, [selfSigned, acme], domains);
        var order = ReadOrder(line);
        if (Has(line, files))
        {
            return Has(line, domains) ? throw UsageError("--domain cannot be combined with --file")
                : WithPassword(Upload(line.GetValue(files)!), line.GetValue(passwordFile));
        }

        return new()
        {
            Source = Has(line, acme) ? CertificateSource.Acme : CertificateSource.SelfSigned,
            Names = [.. line.GetValue(domains) ?? []], Acme = order,
        };
    }

    /// <summary>Null without <c>--acme</c>.</summary>
    public AcmeSettings? ReadOrder(ParseResult line)
    {
        Require(line, OfAcme, acme);
        Require(line, [email], acceptTerms);
        Require(line, [authority, eabKeyId], email);
        return Has(line, acme) ? Order(line) : null;
    }

    /// <summary>Reads the lines of an environment file. An error never quotes a line.</summary>
    internal static ImmutableArray<string> ParseCredentials(IEnumerable<string> lines)
    {
        const string Export = "export ";
        var variables = ImmutableArray.CreateBuilder<string>();
        foreach (var (index, line) in lines.Select(static text => text.Trim()).Index())
        {
            if (line is "" or ['#', ..]) continue;
            var assignment = line.StartsWith(Export, StringComparison.Ordinal) ? line[Export.Length..] : line;
            if (assignment.Split('=', 2, StringSplitOptions.TrimEntries) is not [{ Length: > 0 } name, var value])
                throw UsageError($"line {index + 1} of the DNS credentials is not NAME=VALUE");
            if (value is ['"', .., '"'] or ['\'', .., '\'']) value = value[1..^1];
            variables.Add($"{name}={value}");
        }

        return variables.ToImmutable();
    }

    public static CertificateSettings Upload(params string[] paths) =>
        CertificateSettings.OfFiles(paths.Select(ReadUpload));

    private static byte[] ReadUpload(string path)
    {
        var file = CommandInput.Read(path);
        return CertificateSettings.EncodingProblem(CommandInput.NameOf(path), file) is { } problem
            ? throw new CommandException(problem, ExitCode.Configuration) : file;
    }

    private static CertificateSettings WithPassword(CertificateSettings upload, string? file)
    {
        if (file is not null) return upload with { Password = CommandInput.ReadText(file).Split('\r', '\n')[0] };
        var mayBeEncrypted = upload is not { Pkcs12: null, Der: null }
            || upload.Pem!.Contains("ENCRYPTED", StringComparison.Ordinal);
        return mayBeEncrypted && !Console.IsInputRedirected
            ? upload with { Password = CommandInput.PromptSecret("Password: ") } : upload;
    }

    private AcmeSettings Order(ParseResult line) => new()
    {
        Email = line.GetValue(email) ?? "", AcceptTerms = line.GetValue(acceptTerms), Directory = line.GetValue(url),
        DirectoryCa = line.GetValue(authority) is { } pem ? CommandInput.ReadText(pem) : null,
        Challenge = Has(line, dns) ? AcmeChallenge.Dns : AcmeChallenge.Http, DnsProvider = line.GetValue(dns),
        DnsCredentials = ParseCredentials(line.GetValue(credentials) is { } file
            ? CommandInput.ReadText(file).Split('\n')
            : Has(line, dns) && !Console.IsInputRedirected ? PromptCredentials() : []),
        DnsResolvers = [.. line.GetValue(resolvers) ?? []], SkipPropagationCheck = line.GetValue(skipPropagation),
        EabKeyId = line.GetValue(eabKeyId),
        EabMacKey = line.GetValue(eabKeyFile) is { } key ? CommandInput.ReadText(key).Trim()
            : Has(line, eabKeyId) && !Console.IsInputRedirected ? CommandInput.PromptSecret("MAC key: ") : null,
    };

    private static IEnumerable<string> PromptCredentials()
    {
        Console.Error.WriteLine(
            "Enter the variables that 'ha-agent certificate providers PROVIDER' lists, then an empty line.");
        while (CommandInput.PromptSecret("NAME=VALUE (hidden): ") is { Length: > 0 } line) yield return line;
    }

    private static void Require(ParseResult line, Option[] options, Option needed)
    {
        if (!Has(line, needed) && options.FirstOrDefault(option => Has(line, option)) is { } given)
            throw UsageError($"{given.Name} needs {needed.Name} {needed.HelpName}".TrimEnd());
    }

    private static bool Has(ParseResult line, Option option) =>
        option is Option<bool> flag ? line.GetValue(flag) : line.GetResult(option) is { Tokens.Count: > 0 };
}
