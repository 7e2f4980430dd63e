using System.Net.Security;
using System.Security.Cryptography;
using System.Text.Json;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Provisioning;

namespace Ha.Agent.Commands.Keys;

/// <summary>
/// The connection by which another node gets its authkeys while the cluster's key is renewed: TLS between two that have
/// proven to each other, for this very connection, that they know the code. Whoever renews gives a text; the other says
/// when its agent goes on with it.
/// </summary>
/// <param name="tls">The connection.</param>
/// <param name="code">The code.</param>
/// <param name="certificate">SHA-256 of the certificate of the connection.</param>
/// <param name="node">Name of the other node.</param>
internal sealed class KeyLine(SslStream tls, JoinCode code, byte[] certificate, string node) : IDisposable
{
    /// <summary>How long a node may need to go on with a file.</summary>
    public static readonly TimeSpan MaxChange = TimeSpan.FromSeconds(120);

    /// <summary>Name of the other node.</summary>
    public string Node { get; } = node;

    /// <summary>Gives the other node a text.</summary>
    public void Give(byte[] authKeys) => Write(new JoinAnswer(null, Prove(authKeys), authKeys));

    /// <summary>Says that this was all.</summary>
    public void End() => Give([]);

    /// <summary>Says that nothing more will come, if the other node is still there.</summary>
    public void GiveUp(string why)
    {
        try
        {
            Answer(why);
        }
        catch (IOException)
        {
            // It has gone away: that may be the very reason.
        }
    }

    /// <summary>Waits until the other node goes on with the text.</summary>
    /// <exception cref="SetupException">It does not.</exception>
    public void AwaitChange()
    {
        if (Read().Refusal is { } refusal) throw new SetupException($"{Node}: {refusal}");
    }

    /// <summary>The next text; null when there is none.</summary>
    /// <exception cref="SetupException">Who gives it does not know the code, or gives up.</exception>
    public byte[]? Take()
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

    /// <summary>Says that this node goes on with the text, or why it does not.</summary>
    public void Answer(string? refusal) => Write(new JoinAnswer(refusal, null, null));

    /// <inheritdoc/>
    public void Dispose() => tls.Dispose();

    private byte[] Prove(byte[] content) => code.Proof(JoinRole.Inviting, certificate, content);

    private void Write(JoinAnswer message) =>
        JoinMessages.Write(tls, JsonSerializer.SerializeToUtf8Bytes(message, JoinMessages.Default.JoinAnswer));

    private JoinAnswer Read() => JsonSerializer.Deserialize(JoinMessages.Read(tls), JoinMessages.Default.JoinAnswer)
        ?? throw new InvalidDataException("the message is empty");
}
