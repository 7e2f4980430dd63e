using System.Formats.Asn1;
using System.Security.Cryptography;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The certificates and revocation lists in a PEM file of authorities. Names and serial numbers are DER in hexadecimal
/// digits.
/// </summary>
public sealed class AuthorityFile
{
    private const string ListLabel = "X509 CRL", ListStart = $"-----BEGIN {ListLabel}";

    private readonly List<(string Serial, string Issuer, string Subject)> certificates = [];
    private readonly List<(string Issuer, List<string> Serials)> lists = [];
    private readonly int begunLists;

    /// <summary>Skips a certificate that it cannot read, which HAProxy's own validation reports.</summary>
    public AuthorityFile(string pem)
    {
        begunLists = pem.AsSpan().Count(ListStart);
        for (var rest = pem.AsSpan(); PemEncoding.TryFind(rest, out var block); rest = rest[block.Location.End..])
            _ = TryAdd(Convert.FromBase64String(rest[block.Base64Data].ToString()), rest[block.Label] is ListLabel);
    }

    /// <summary>OpenSSL verifies only a chain that ends at a root.</summary>
    public bool LacksRoot => certificates.Exists(certificate => !Subjects.Contains(certificate.Issuer));

    /// <summary>Whether a revocation list is damaged, or from an authority that the file lacks.</summary>
    internal bool HasUnusableList => lists.Count(list => Subjects.Contains(list.Issuer)) < begunLists;

    internal bool HasIntermediate => certificates.Exists(static names => names.Issuer != names.Subject);

    /// <summary>The subjects that are not revoked themselves.</summary>
    internal IEnumerable<string> Issuers => certificates
        .Where(own => own.Issuer == own.Subject
            || !lists.Exists(list => list.Issuer == own.Issuer && list.Serials.Contains(own.Serial)))
        .Select(static own => own.Subject);

    internal IEnumerable<(string Issuer, List<string> Serials)> Revocations =>
        lists.Where(static list => list.Serials.Count > 0);

    private IEnumerable<string> Subjects => certificates.Select(static names => names.Subject);

    internal static bool HasList(string? pem) => pem?.Contains(ListStart, StringComparison.Ordinal) == true;

    private static string Next(AsnReader fields) => Convert.ToHexString(fields.ReadEncodedValue().Span);

    // As HAProxy reports it: without the byte that only keeps it positive.
    private static string Serial(AsnReader fields) =>
        Convert.ToHexString(fields.ReadIntegerBytes().Span switch { [0, _, ..] signed => signed[1..], var all => all });

    private bool TryAdd(byte[] signed, bool isList)
    {
        try
        {
            var fields = new AsnReader(signed, AsnEncodingRules.BER).ReadSequence().ReadSequence();
            if (isList) AddList(fields);
            else AddCertificate(fields);
            return true;
        }
        catch (AsnContentException)
        {
            return false;
        }
    }

    // RFC 5280, section 4.1: an optional version, the serial number, the algorithm, issuer, validity and subject.
    private void AddCertificate(AsnReader fields)
    {
        if (fields.PeekTag().TagClass == TagClass.ContextSpecific) fields.ReadEncodedValue();
        var (serial, _, issuer, _, subject) = (Serial(fields), Next(fields), Next(fields), Next(fields), Next(fields));
        certificates.Add((serial, issuer, subject));
    }

    // Section 5.1: an optional version, the algorithm, the issuer, one or two dates, and optionally the entries.
    private void AddList(AsnReader fields)
    {
        if (fields.PeekTag() == Asn1Tag.Integer) fields.ReadEncodedValue();
        var (_, issuer, serials) = (Next(fields), Next(fields), new List<string>());
        while (fields.HasData && fields.PeekTag() != Asn1Tag.Sequence) fields.ReadEncodedValue();
        for (var entries = fields.HasData ? fields.ReadSequence() : fields; entries.HasData;)
            serials.Add(Serial(entries.ReadSequence()));
        lists.Add((issuer, serials));
    }
}
