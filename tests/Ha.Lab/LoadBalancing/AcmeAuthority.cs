using Ha.Core.Contracts;
using Ha.Lab.Hosts;

namespace Ha.Lab.LoadBalancing;

/// <summary>Pebble on the gateway. It resolves every name to the virtual IP and validates every order.</summary>
internal sealed class AcmeAuthority : IDisposable
{
    internal const string Port = "14000";
    internal const string DirectoryUrl = $"https://{Host}:{Port}/dir";
    internal const string Email = "admin@example.test";

    private const string Host = "192.168.1.2";
    private const string NameServer = "127.0.0.1:8053";

    private readonly Daemon dns;
    private readonly Daemon pebble;

    internal AcmeAuthority(Laboratory lab)
    {
        var folder = Directory.CreateDirectory(Path.Combine(lab.Folder, "pebble")).FullName;
        var (certificate, key, settings) = ($"{folder}/tls.crt", $"{folder}/tls.key", $"{folder}/pebble.json");
        Command.Run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
            "-subj", "/CN=pebble", "-addext", $"subjectAltName=IP:{Host}", "-keyout", key, "-out", certificate]);
        File.WriteAllText(settings, $$"""
            { "pebble": { "listenAddress": "{{Host}}:{{Port}}", "managementListenAddress": "{{Host}}:15000",
              "certificate": "{{certificate}}", "privateKey": "{{key}}", "httpPort": 80, "tlsPort": 443 } }
            """);
        DirectoryCa = File.ReadAllText(certificate);
        RootFile = $"{folder}/root.crt";
        dns = lab.Gateway.StartServer("pebble-dns", "pebble-challtestsrv", "-dns01", NameServer,
            "-defaultIPv4", Laboratory.VirtualAddress, "-defaultIPv6=", "-http01=", "-https01=", "-tlsalpn01=");
        pebble = lab.Gateway.StartServer("pebble", "env", "PEBBLE_VA_NOSLEEP=1", "PEBBLE_AUTHZREUSE=0",
            "pebble", "-config", settings, "-dnsserver", NameServer);
        bool FetchRoot() => lab.Client.Try("curl", "-fs", "-m", "5", "--cacert", certificate, "-o", RootFile,
            $"https://{Host}:15000/roots/0").ExitCode == 0;
        if (!LabClock.Holds(FetchRoot, Command.DefaultLimit, TimeSpan.FromMilliseconds(100)))
            throw new TimeoutException("pebble did not start: " + Log);
    }

    /// <summary>The PEM certificate by which a client trusts <see cref="DirectoryUrl"/>.</summary>
    internal string DirectoryCa { get; }

    /// <summary>The file with the root of the issued certificates.</summary>
    internal string RootFile { get; }

    /// <summary>The number of registered accounts, which Pebble reports only in its log.</summary>
    internal int Accounts => pebble.Output.AsSpan().Count("accounts in memory");

    /// <summary>The end of its log, for the message of a failed test.</summary>
    internal string Log => string.Join('\n', (dns.Output + pebble.Output).Split('\n').TakeLast(30));

    /// <summary>The settings that order a certificate from it with HTTP-01.</summary>
    internal CertificateSettings Order(string name) => new()
    {
        Source = CertificateSource.Acme,
        Names = [name],
        Acme = new() { Email = Email, AcceptTerms = true, Directory = DirectoryUrl, DirectoryCa = DirectoryCa },
    };

    public void Dispose()
    {
        pebble.Dispose();
        dns.Dispose();
    }
}
