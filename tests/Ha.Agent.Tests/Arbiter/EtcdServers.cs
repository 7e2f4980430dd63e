using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Safety.Arbiter;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Tests.Arbiter;

/// <summary>
/// Debian's etcd, one or several members, on loopback addresses of its own, for clients with certificates.
/// </summary>
internal sealed class EtcdServers : IDisposable
{
    private static int last;

    private readonly string folder = Directory.CreateTempSubdirectory("ha-etcd-").FullName;
    private readonly string[] addresses;
    private readonly Process?[] members;
    private readonly long quota;
    private readonly bool hasGateway;

    public EtcdServers(int count = 1, long quotaBytes = 0, bool hasGateway = true)
    {
        this.hasGateway = hasGateway;
        quota = quotaBytes;
        var net = Interlocked.Increment(ref last);
        addresses = [.. Enumerable.Range(1, count).Select(one => $"127.{Environment.ProcessId % 250 + 1}.{net}.{one}")];
        members = new Process?[count];
        MakeCertificates();
        for (var i = 0; i < count; i++) Start(i);
    }

    public string Authority => Path.Combine(folder, "ca.pem");

    public string Certificate => Path.Combine(folder, "client.pem");

    public string Key => Path.Combine(folder, "client.key");

    public SafetySettings Settings(TimeSpan lease) => new()
    {
        HasArbiter = true, ArbiterLease = lease,
        ArbiterEndpoints = [.. addresses.Select(static one => $"https://{one}:2379")],
        ArbiterAccess = new() { Authority = Authority, Certificate = Certificate, Key = Key },
    };

    public EtcdGateway Open() =>
        new(new ArbiterIdentity("test", "", ["s1", "s2"]).Settings(Settings(TimeSpan.FromSeconds(1)))!);

    public void Start(int member)
    {
        static string Peer(string address) => $"http://{address}:2380";
        var client = $"https://{addresses[member]}:2379";
        var all = string.Join(',', addresses.Select(static (one, i) => $"m{i}={Peer(one)}"));
        var start = new ProcessStartInfo("/usr/bin/etcd",
        [
            "--name", $"m{member}", "--data-dir", Disk(member), "--logger", "zap",
            "--log-outputs", Path.Combine(folder, $"m{member}.log"),
            "--listen-client-urls", client, "--advertise-client-urls", client,
            "--listen-peer-urls", Peer(addresses[member]), "--initial-advertise-peer-urls", Peer(addresses[member]),
            "--initial-cluster", all, "--client-cert-auth", "--trusted-ca-file", Authority,
            "--cert-file", Path.Combine(folder, "server.pem"), "--key-file", Path.Combine(folder, "server.key"),
            "--quota-backend-bytes", $"{quota}", $"--enable-grpc-gateway={hasGateway}",
        ]) { RedirectStandardError = true, RedirectStandardOutput = true, UseShellExecute = false };
        members[member] = Process.Start(start)!;
    }

    public void Kill(int member)
    {
        members[member]?.Kill();
        members[member]?.WaitForExit();
        members[member]?.Dispose();
        members[member] = null;
    }

    public void Freeze(int member) => Signal(member, 19);

    public void Thaw(int member) => Signal(member, 18);

    public void LoseDisk(int member) => Directory.Delete(Disk(member), recursive: true);

    /// <summary>Its messages, for a test that fails.</summary>
    public string Log(int member) => File.ReadAllText(Path.Combine(folder, $"m{member}.log"));

    public void Dispose()
    {
        for (var i = 0; i < members.Length; i++) Kill(i);
        Directory.Delete(folder, recursive: true);
    }

    private string Disk(int member) => Path.Combine(folder, $"m{member}");

    private void Signal(int member, int signal) => Assert.Equal(0, Libc.Kill(members[member]!.Id, signal));

    private void MakeCertificates()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=test authority", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        using var authority = request.CreateSelfSigned(
            DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(2));
        File.WriteAllText(Authority, authority.ExportCertificatePem());
        Sign(authority, "server");
        Sign(authority, "client");
    }

    // etcd's gateway shows the server's certificate to etcd itself, as a client.
    private void Sign(X509Certificate2 authority, string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        foreach (var address in addresses) names.AddIpAddress(IPAddress.Parse(address));
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(
            name == "server" ? [new("1.3.6.1.5.5.7.3.1"), new("1.3.6.1.5.5.7.3.2")] : [new("1.3.6.1.5.5.7.3.2")],
            false));
        using var signed = request.Create(authority, DateTimeOffset.UtcNow.AddHours(-1),
            DateTimeOffset.UtcNow.AddDays(1), RandomNumberGenerator.GetBytes(8));
        File.WriteAllText(Path.Combine(folder, name + ".pem"), signed.ExportCertificatePem());
        File.WriteAllText(Path.Combine(folder, name + ".key"), key.ExportPkcs8PrivateKeyPem());
    }
}
