using System.Buffers.Text;
using System.Formats.Asn1;
using System.Security.Cryptography.X509Certificates;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Recognizes common files that an upload cannot be, and names their conversion.</summary>
internal static class UnsupportedFormats
{
    public const string EcEncoding = "a compressed point or explicit curve parameters; convert the key with "
        + "'openssl ec -conv_form uncompressed -param_enc named_curve'";

    /// <summary>For a file that was sent as PKCS#12; null if it may be one.</summary>
    public static string? OfFile(byte[] file) => file switch
    {
        [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] or [(byte)'-', 0, ..] => "the file is text in UTF-16; save it as UTF-8",
        [(byte)'M', (byte)'I', ..] when Base64.IsValid(file) =>
            "the file is Base64 without PEM's BEGIN and END lines; decode it with 'base64 -d'",
        _ => OfDer(file),
    };

    /// <summary>For PEM blocks among which is no certificate; null if none of them contains one.</summary>
    public static string? OfBlocks(IEnumerable<PemBlock> blocks) => blocks.Select(static block => block.Label switch
    {
        "PKCS7" => "the certificates are in a PKCS7 block; extract them with 'openssl pkcs7 -print_certs'",
        "TRUSTED CERTIFICATE" => "the upload has a TRUSTED CERTIFICATE block; convert it with 'openssl x509'",
        "CERTIFICATE REQUEST" => "the upload has a CERTIFICATE REQUEST block; use the certificate that was issued",
        _ => null,
    }).FirstOrDefault(static problem => problem is not null);

    /// <summary>Whether a certificate has the point of an EC key, in whatever encoding.</summary>
    public static bool HasPointOf(X509Certificate2 certificate, AsymmetricAlgorithm key) =>
        key is ECDsa ec && certificate.GetPublicKey() is [_, .. var point]
        && point.AsSpan().StartsWith(ec.ExportParameters(includePrivateParameters: false).Q.X);

    // They differ in the first element: PKCS#12 has the version 3, and keys have 0 or 1.
    private static string? OfDer(byte[] file)
    {
        try
        {
            var content = new AsnReader(file, AsnEncodingRules.BER).ReadSequence();
            return (UniversalTagNumber)content.PeekTag().TagValue switch
            {
                UniversalTagNumber.Sequence => "the file is a certificate or an encrypted key in DER; convert it to "
                    + "PEM with 'openssl x509 -inform der' or 'openssl pkey -inform der'",
                UniversalTagNumber.ObjectIdentifier =>
                    "the file is PKCS#7; extract its certificates with 'openssl pkcs7 -inform der -print_certs'",
                UniversalTagNumber.Integer when content.ReadInteger() < 2 =>
                    "the file is a private key in DER; convert it to PEM with 'openssl pkey -inform der'",
                _ => null,
            };
        }
        catch (AsnContentException)
        {
            return null;
        }
    }
}
