using System.Formats.Asn1;
using System.Security.Cryptography;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Describes the clients that a file of authorities admits, and an earlier one did not.</summary>
internal static class AuthorityGains
{
    public static IEnumerable<string> Between(string before, string after)
    {
        var (old, next) = (new AuthorityFile(before), new AuthorityFile(after));
        // Another authority can have the same name.
        var added = Blocks(after).Except(Blocks(before)).SelectMany(static block => new AuthorityFile(block).Issuers);
        foreach (var issuer in next.Issuers.Except(old.Issuers.Except(added)))
            yield return $"clients with a certificate of {NameOf(issuer)}";
        if (old.HasIntermediate && !next.HasIntermediate)
            yield return "clients with a certificate of any intermediate of a root authority";
        foreach (var issuer in next.Issuers.Distinct())
        {
            if (RevokedBy(old, issuer).Except(RevokedBy(next, issuer)).ToList() is [_, ..] serials)
                yield return $"clients with the revoked certificates {NameList.Of(serials).Text} of {NameOf(issuer)}";
        }
    }

    private static List<string> Blocks(string pem)
    {
        List<string> blocks = [];
        for (var rest = pem.AsSpan(); PemEncoding.TryFind(rest, out var block); rest = rest[block.Location.End..])
        {
            blocks.Add(
                PemEncoding.WriteString(rest[block.Label], Convert.FromBase64String($"{rest[block.Base64Data]}")));
        }

        return blocks;
    }

    private static IEnumerable<string> RevokedBy(AuthorityFile file, string issuer) =>
        file.Revocations.Where(list => list.Issuer == issuer).SelectMany(static list => list.Serials);

    // The last attribute is usually the common name.
    private static string NameOf(string subject)
    {
        try
        {
            var name = "";
            var parts = new AsnReader(Convert.FromHexString(subject), AsnEncodingRules.BER).ReadSequence();
            while (parts.HasData)
            {
                var attribute = parts.ReadSetOf().ReadSequence();
                attribute.ReadEncodedValue();
                name = Encoding.UTF8.GetString(attribute.PeekContentBytes().Span);
            }

            return $"the authority '{string.Concat(name.Where(static letter => !char.IsControl(letter)))}'";
        }
        catch (AsnContentException)
        {
            return "an authority without a readable name";
        }
    }
}
