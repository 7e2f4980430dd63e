using System.Buffers.Text;
using System.Security.Cryptography.X509Certificates;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Recognizes common files that an upload cannot be, and names their conversion.</summary>
internal static class UnsupportedFormats
{
    public const string EcEncoding = "a compressed point or explicit curve parameters; convert the key with "
        + "'openssl ec -conv_form uncompressed -param_enc named_curve'";

    /// <summary>For a file that was sent as PKCS#12; null if it may be one.</summary>
    public static string? OfFile(byte[] file) => file switch
    {
        [(byte)'M', (byte)'I', ..] when Base64.IsValid(file) =>
            "the file is Base64 without PEM's BEGIN and END lines; decode it with 'base64 -d'",
        _ when DerFiles.LabelOf(file) is { } label => label.EndsWith("KEY", StringComparison.Ordinal)
            ? "the file holds only a private key; upload it together with its certificate"
            : "the file holds only certificates; upload it together with the private key",
        _ => CertificateSettings.EncodingProblem("the file", file),
    };

    /// <summary>For PEM blocks among which is no certificate; null if none of them contains one.</summary>
    public static string? OfBlocks(IEnumerable<PemBlock> blocks) => blocks.Select(static block => block.Label switch
    {
        "TRUSTED CERTIFICATE" => "the upload has a TRUSTED CERTIFICATE block; convert it with 'openssl x509'",
        "CERTIFICATE REQUEST" => "the upload has a CERTIFICATE REQUEST block; use the certificate that was issued",
        _ => null,
    }).FirstOrDefault(static problem => problem is not null);

    /// <summary>Whether a certificate has the point of an EC key, in whatever encoding.</summary>
    public static bool HasPointOf(X509Certificate2 certificate, AsymmetricAlgorithm key) =>
        key is ECDsa ec && certificate.GetPublicKey() is [_, .. var point]
        && point.AsSpan().StartsWith(ec.ExportParameters(includePrivateParameters: false).Q.X);
}
