using System.Buffers.Text;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>The cluster's one account key. An authority finds the account by it, so nothing else is stored.</summary>
internal sealed class AcmeAccount(string keyPem)
{
    /// <summary>The private key, in the form that lego reads.</summary>
    public string KeyPem => keyPem;

    public static AcmeAccount Create()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new(key.ExportECPrivateKeyPem() + "\n");
    }

    /// <summary>The hash of the public key (RFC 7638), which is part of every response to a challenge.</summary>
    public string Thumbprint() => Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(PublicKey())));

    /// <summary>The public key as canonical JSON.</summary>
    public string PublicKey()
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(keyPem);
        var point = key.ExportParameters(includePrivateParameters: false).Q;
        var (x, y) = (Base64Url.EncodeToString(point.X), Base64Url.EncodeToString(point.Y));
        return $$"""{"crv":"P-256","kty":"EC","x":"{{x}}","y":"{{y}}"}""";
    }

    public byte[] Sign(byte[] data)
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(keyPem);
        return key.SignData(data, HashAlgorithmName.SHA256);
    }

    /// <summary>The HAProxy rule with which a user's own frontend responds to HTTP-01 challenges.</summary>
    public string ChallengeRule() =>
        $"http-request return status 200 content-type text/plain lf-string %[path,field(-1,/)].{Thumbprint()} "
        + "if { path_reg ^/[.]well-known/acme-challenge/[-_A-Za-z0-9]+$ }";
}
