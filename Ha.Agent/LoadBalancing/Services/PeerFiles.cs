using System.Security.Cryptography.X509Certificates;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>The state of the peers section. It is part of the file set, so every later coordinator has it.</summary>
internal static class PeerFiles
{
    private const string ListName = "peers.json";

    public static ImmutableArray<TablePeer> Read(FileSetContent content, GeneratedLayout layout, BlobStore blobs) =>
        Find(content, Path.Join(layout.Directory, ListName), blobs) is { } json
            ? JsonSerializer.Deserialize(json, LoadBalancerJson.Default.ImmutableArrayTablePeer) : [];

    /// <summary>The list and the secret. The secret is created once, and kept while there are peers.</summary>
    public static ImmutableArray<GeneratedFile> Write(RenderContext context, FileSetContent content, BlobStore blobs) =>
        context.Peers.IsEmpty ? [] :
        [
            new(Path.Join(context.Directory, ListName),
                JsonSerializer.SerializeToUtf8Bytes(context.Peers, LoadBalancerJson.Default.ImmutableArrayTablePeer),
                IsSecret: false),
            new(context.PeerSecretPath, Find(content, context.PeerSecretPath, blobs) ?? NewSecret(), IsSecret: true),
        ];

    private static byte[]? Find(FileSetContent content, string path, BlobStore blobs) =>
        content.Files.FirstOrDefault(file => file.Path == path) is { } found ? blobs.Read(found.Hash) : null;

    // The certificate is its own authority, and is valid whatever the nodes' clocks say.
    private static byte[] NewSecret()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=HaAppliance peers", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200));
        return Encoding.ASCII.GetBytes($"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n");
    }
}
