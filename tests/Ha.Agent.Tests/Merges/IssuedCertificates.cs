using System.Security.Cryptography;
using System.Text;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Merges;

/// <summary>Certificates for all seeds, because keys are slow to create. Each is valid for longer than the last.
/// </summary>
public sealed class IssuedCertificates : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public IssuedCertificates()
    {
        Blobs = new(folder.File("blobs"));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var begin = new DateTimeOffset(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
        Files = [.. Enumerable.Range(0, 40).Select(number =>
        {
            using var certificate = SelfSignedCertificate.Request(key, "issued", ["shop.example.test"])
                .CreateSelfSigned(begin, begin.AddYears(50).AddDays(number));
            return Encoding.ASCII.GetBytes($"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n");
        })];
        Hashes = [.. Files.Select(file => Blobs.Add(file))];
    }

    internal BlobStore Blobs { get; }

    internal List<byte[]> Files { get; }

    internal List<string> Hashes { get; }

    public void Dispose() => folder.Dispose();
}
