using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// The files, arguments and environment of lego for one order. Every order is a <c>run</c> in an empty directory, so
/// lego keeps no state that another node would lack.
/// </summary>
/// <param name="usesOwnCloudflare">Whether <see cref="CloudflareDns"/> stands in for lego's provider.</param>
internal sealed class LegoCall(AcmeOrder order, string directory, bool usesOwnCloudflare)
{
    public const string AuthorityVariable = "LEGO_CA_CERTIFICATES";

    private const string LetsEncrypt = "https://acme-v02.api.letsencrypt.org/directory";

    /// <summary>lego's default of 30 s is shorter than some authorities need, and each retry is a new order.</summary>
    private const int IssuanceSeconds = 600;

    private static readonly string[] ProxyVariables =
        ["HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY", "https_proxy", "http_proxy", "no_proxy"];

    private AcmeSettings Settings => order.Record.Settings;

    private string Server => Settings.Directory ?? LetsEncrypt;

    private string AccountDirectory =>
        Path.Join(directory, "accounts", new Uri(Server).Authority.Replace(':', '_'), Settings.Email);

    private string AuthorityFile => Path.Join(directory, "authority.pem");

    /// <summary>The program that must register the account before lego runs; null if lego does that itself.</summary>
    public string? BindingProgram => Settings.EabKeyId is null ? null : Path.Join(directory, AcmeHooks.Binding);

    private string CloudflareProgram => Path.Join(directory, AcmeHooks.Cloudflare);

    /// <summary>Creates the directory, with the account key where lego expects it.</summary>
    /// <param name="agent">The executable of <see cref="AcmeHooks"/>.</param>
    public void Prepare(string agent)
    {
        Directory.CreateDirectory(directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        var keys = Directory.CreateDirectory(Path.Join(AccountDirectory, "keys"));
        File.WriteAllText(Path.Join(keys.FullName, Settings.Email + ".key"), order.Account.KeyPem);
        if (Settings.DirectoryCa is { } authority) File.WriteAllText(AuthorityFile, authority);
        if (usesOwnCloudflare) File.CreateSymbolicLink(CloudflareProgram, agent);
        if (BindingProgram is not null) File.CreateSymbolicLink(BindingProgram, agent);
    }

    /// <summary>The arguments, which every local user can read.</summary>
    public List<string> Arguments()
    {
        List<string> arguments =
        [
            $"--server={Server}", $"--email={Settings.Email}", "--accept-tos", $"--path={directory}", "--pem",
            "--key-type=ec256", $"--cert.timeout={IssuanceSeconds}",
            .. order.Record.Names.Select(static name => $"--domains={name}"),
            .. Settings.DnsResolvers.Select(static resolver => $"--dns.resolvers={resolver}"),
        ];
        // HAProxy responds to the challenge. Nothing serves this web root: it only keeps lego from listening.
        if (Settings.Challenge == AcmeChallenge.Http) arguments.AddRange("--http", $"--http.webroot={directory}");
        else arguments.Add($"--dns={(usesOwnCloudflare ? "exec" : Settings.DnsProvider)}");
        if (BindingProgram is not null) arguments.Add("--eab");
        if (Settings.SkipPropagationCheck) arguments.Add("--dns.disable-cp");
        return [.. arguments, "run"];
    }

    /// <summary>The whole environment, which only root can read.</summary>
    public List<string> Variables()
    {
        List<string> variables =
        [
            "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", $"HOME={directory}",
            .. Settings.DnsCredentials.Where(entry => !usesOwnCloudflare || !entry.StartsWith("EXEC_")),
        ];
        if (usesOwnCloudflare)
        {
            // lego solves the names in turn. A name and its wildcard share a record, which resolvers cache.
            var sharesRecord = order.Record.Names.Any(name => order.Record.Names.Contains($"*.{name}"));
            variables.AddRange($"EXEC_PATH={CloudflareProgram}",
                $"EXEC_SEQUENCE_INTERVAL={(sharesRecord ? CloudflareDns.TtlSeconds : 1)}",
                $"EXEC_POLLING_INTERVAL={Credential("CLOUDFLARE_POLLING_INTERVAL") ?? "2"}",
                $"EXEC_PROPAGATION_TIMEOUT={Credential("CLOUDFLARE_PROPAGATION_TIMEOUT") ?? "120"}");
        }

        if (Settings.DirectoryCa is not null) variables.Add($"{AuthorityVariable}={AuthorityFile}");
        foreach (var name in ProxyVariables)
        {
            if (Credential(name) is null && Environment.GetEnvironmentVariable(name) is { } value)
                variables.Add($"{name}={value}");
        }

        return variables;
    }

    public List<string> BindingVariables() =>
    [
        $"{AccountBinding.DirectoryVariable}={Server}", $"{AccountBinding.EmailVariable}={Settings.Email}",
        $"{AccountBinding.AccountKeyVariable}={order.Account.KeyPem}",
        $"{AccountBinding.KeyIdVariable}={Settings.EabKeyId}", $"{AccountBinding.MacKeyVariable}={Settings.EabMacKey}",
        $"{AccountBinding.AccountFileVariable}={Path.Join(AccountDirectory, "account.json")}", .. Variables(),
    ];

    public string? Credential(string name) => Settings.DnsCredentials
        .FirstOrDefault(entry => entry.StartsWith(name + "=", StringComparison.Ordinal))?[(name.Length + 1)..];

    /// <summary>The chain and key that a successful run has written.</summary>
    public string ReadIssued() =>
        string.Concat(Directory.GetFiles(Path.Join(directory, "certificates"), "*.pem").Select(File.ReadAllText));
}
