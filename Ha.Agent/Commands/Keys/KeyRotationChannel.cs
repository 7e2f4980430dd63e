using System.Net.Security;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Setup;

namespace Ha.Agent.Commands.Keys;

/// <summary>
/// The TLS connection that delivers authkeys during a key rotation. Both sides have proven the code for this
/// connection. The initiator sends a file, and the peer confirms when its agent uses it.
/// </summary>
/// <param name="certificate">SHA-256 of the certificate of the connection.</param>
internal sealed class KeyRotationChannel(SslStream tls, JoinCode code, byte[] certificate, string node) : IDisposable
{
    /// <summary>The timeout for a node to apply a file.</summary>
    public static readonly TimeSpan MaxChange = TimeSpan.FromSeconds(120);

    public string Node { get; } = node;

    public void SendKeys(byte[] authKeys) => Write(new JoinResponse(null, Prove(authKeys), authKeys));

    public void End() => SendKeys([]);

    /// <summary>Aborts the rotation, and notifies the peer if it is still connected.</summary>
    public void Abort(string why)
    {
        try
        {
            Respond(why);
        }
        catch (IOException)
        {
            // The peer has disconnected, which may be the cause of the abort.
        }
    }

    /// <summary>Waits until the peer has applied the file; throws if it fails to.</summary>
    public void AwaitChange()
    {
        if (Read().Refusal is { } refusal) throw new SetupException($"{Node}: {refusal}");
    }

    /// <summary>The next file; null after the last one.</summary>
    /// <exception cref="SetupException">The sender's proof is invalid, or it has aborted.</exception>
    public byte[]? ReceiveKeys()
    {
        var given = Read();
        if (given.Refusal is { } refusal) throw new SetupException($"{Node} aborted: {refusal}");
        var content = given.Content ?? throw new InvalidDataException("the message has no content");
        if (given.Proof is null || !CryptographicOperations.FixedTimeEquals(Prove(content), given.Proof))
        {
            throw new SetupException(
                "the responding host does not know the code, so it is the wrong node; its data was ignored");
        }

        return content.Length == 0 ? null : content;
    }

    /// <summary>Confirms that this node has applied the file, or sends the error.</summary>
    public void Respond(string? refusal) => Write(new JoinResponse(refusal, null, null));

    public void Dispose() => tls.Dispose();

    private byte[] Prove(byte[] content) => code.Proof(JoinRole.Inviting, certificate, content);

    private void Write(JoinResponse message) =>
        JoinMessages.Write(tls, JsonSerializer.SerializeToUtf8Bytes(message, JoinMessages.Default.JoinResponse));

    private JoinResponse Read() => JsonSerializer.Deserialize(JoinMessages.Read(tls), JoinMessages.Default.JoinResponse)
        ?? throw new InvalidDataException("the message is empty");
}
