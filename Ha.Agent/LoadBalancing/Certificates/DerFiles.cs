using System.Formats.Asn1;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Turns DER files and PKCS#7 bundles into the PEM blocks that they stand for.</summary>
internal static class DerFiles
{
    private const string Pkcs7 = "PKCS7";

    private static readonly Asn1Tag FirstOptional = new(TagClass.ContextSpecific, 0, isConstructed: true);

    /// <exception cref="CertificateException">The file is neither a certificate, a key nor PKCS#7.</exception>
    public static PemBlock ToBlock(byte[]? file, int index) =>
        LabelOf(file ?? []) is { } label ? new(label, file!, Encryption: null)
            : throw new CertificateException("/der", $"file {index + 1} without PEM blocks is unusable: "
                + (UnsupportedFormats.OfFile(file ?? [])
                    ?? "it is no certificate, key or PKCS#7 in DER; upload a PKCS#12 file alone"));

    /// <summary>The certificates of a PKCS#7 block (RFC 2315); any other block as it is.</summary>
    public static List<PemBlock> Unpack(PemBlock block)
    {
        if (block.Label is not (Pkcs7 or "CMS")) return [block];
        try
        {
            var content = new AsnReader(block.Data, AsnEncodingRules.BER).ReadSequence();
            _ = content.ReadObjectIdentifier();
            var signed = content.ReadSequence(FirstOptional).ReadSequence();
            while (signed.PeekTag() != FirstOptional) _ = signed.ReadEncodedValue();
            List<PemBlock> certificates = [];
            for (var list = signed.ReadSequence(FirstOptional); list.HasData;)
                certificates.Add(new("CERTIFICATE", list.ReadEncodedValue().ToArray(), Encryption: null));
            return certificates;
        }
        catch (AsnContentException)
        {
            throw new CertificateException("/pem", "the PKCS#7 data is damaged, or contains no certificate");
        }
    }

    /// <summary>The label that a file would have as PEM, by its first two elements; null for any other file.</summary>
    public static string? LabelOf(byte[] file)
    {
        try
        {
            var content = new AsnReader(file, AsnEncodingRules.BER).ReadSequence();
            var first = (UniversalTagNumber)content.PeekTag().TagValue;
            // PKCS#12 has the version 3, and keys have 0 or 1.
            if (first != UniversalTagNumber.Integer) _ = content.ReadEncodedValue();
            else if (content.ReadInteger() > 1) return null;
            return (first, (UniversalTagNumber)content.PeekTag().TagValue) switch
            {
                (UniversalTagNumber.ObjectIdentifier, _) => Pkcs7,
                (UniversalTagNumber.Sequence, UniversalTagNumber.Sequence) => "CERTIFICATE",
                (UniversalTagNumber.Sequence, UniversalTagNumber.OctetString) => "ENCRYPTED PRIVATE KEY",
                (UniversalTagNumber.Integer, UniversalTagNumber.Sequence) => "PRIVATE KEY",
                (UniversalTagNumber.Integer, UniversalTagNumber.Integer) => "RSA PRIVATE KEY",
                (UniversalTagNumber.Integer, UniversalTagNumber.OctetString) => "EC PRIVATE KEY",
                _ => null,
            };
        }
        catch (AsnContentException)
        {
            return null;
        }
    }
}
