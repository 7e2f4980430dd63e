using Ha.Agent.Administration.Settings;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Daemon;

/// <summary>Creates the P-256 key from which the engine derives the session keys of this run.</summary>
internal static class SessionKey
{
    // Names a file that gets the secret of each run, so that a developer can read a capture.
    private const string LogVariable = "HA_SESSION_KEY_LOG";

    public static EphemeralKey Create()
    {
        var own = SealedText.NewKey();
        var point = own.ExportParameters(includePrivateParameters: false).Q;
        var key = new EphemeralKey((byte[])[.. point.X!, .. point.Y!], other => Agree(own, other));
        if (Environment.GetEnvironmentVariable(LogVariable) is not { Length: > 0 } file) return key;

        using var log = new StreamWriter(file, new FileStreamOptions
        {
            Mode = FileMode.Append, Access = FileAccess.Write, UnixCreateMode = PrivateFile.Mode,
        });
        log.WriteLine(Convert.ToHexStringLower(key.OwnSecret()));
        return key;
    }

    private static byte[]? Agree(ECDiffieHellman own, byte[] other)
    {
        try
        {
            using var peer = ECDiffieHellman.Create(new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new() { X = other[..(other.Length / 2)], Y = other[(other.Length / 2)..] },
            });
            using var publicKey = peer.PublicKey;
            return own.DeriveKeyFromHash(publicKey, HashAlgorithmName.SHA256);
        }
        catch (CryptographicException)
        {
            return null; // not a point of the curve
        }
    }
}
