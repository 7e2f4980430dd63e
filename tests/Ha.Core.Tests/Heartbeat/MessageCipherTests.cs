using System.Text;
using Ha.Core.Protocol;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Heartbeat;

/// <summary>The encryption of one message.</summary>
public sealed class MessageCipherTests
{
    private const int NonceLength = 12;

    private static readonly AuthenticationKey Key = new(1, AuthenticationMethod.Sha256, "secret"u8.ToArray());

    // Computed from the description in docs/internals/wire-format.md with another implementation (Python's
    // cryptography).
    [Fact]
    public void KnownMessage_HasTheDocumentedForm() => Assert.Equal(
        "97f4fccf37a1670a61803fb584e99b647020c4af583a6a383c488caebe237b3ee6ce873dc9b025dbf175c001a08233",
        Convert.ToHexStringLower(MessageCipher.Of(Key)!.Encrypt("message"u8, [0, 0, 0, 0], "occasion"u8)));

    // Two clones of a machine, or one that lost its generation file, have the same state and say different things.
    [Fact]
    public void SameStateAndOtherContent_OrSameContentAndOtherState_NeverShareANonce()
    {
        var nonces = new HashSet<string>();
        for (var number = 0; number < 500; number++)
        {
            var text = Encoding.ASCII.GetBytes($"{number}");
            Assert.True(nonces.Add(Convert.ToHexString(MessageCipher.Of(Key)!.Encrypt(text, [], []), 0, NonceLength)));
            Assert.True(nonces.Add(Convert.ToHexString(MessageCipher.Of(Key)!.Encrypt([], [], text), 0, NonceLength)));
            Assert.True(nonces.Add(Convert.ToHexString(MessageCipher.Of(Key)!.Encrypt([], text, []), 0, NonceLength)));
        }
    }

    [Fact]
    public void ChangedOrTruncatedMessage_OrAnotherKey_IsRejected()
    {
        var cipher = MessageCipher.Of(Key)!;
        var encrypted = cipher.Encrypt("message"u8, "a"u8, []);
        Assert.Equal("message"u8.ToArray(), cipher.Decrypt(encrypted, "a"u8));

        Assert.Null(cipher.Decrypt(encrypted, "b"u8));
        Assert.Null(MessageCipher.Of(new(1, Key.Method, "other"u8.ToArray()))!.Decrypt(encrypted, "a"u8));
        for (var at = 0; at < encrypted.Length; at++)
        {
            byte[] changed = [.. encrypted];
            changed[at] ^= 1;
            Assert.Null(cipher.Decrypt(changed, "a"u8));
            Assert.Null(cipher.Decrypt(encrypted.AsSpan(0, at), "a"u8));
        }
    }

    [Theory]
    [InlineData("ha_side", "j", true)]
    [InlineData("ha_side", "pn", false)]
    [InlineData("ha_enc_side", "ct", false)]
    [InlineData("shutdone", "st", false)]
    public void OnlyAWholeMessageOfThisProduct_IsAcceptedInsideACiphertext(string type, string field, bool isAccepted)
    {
        var keys = new AuthenticationKeys(1, [Key]);
        var (encoder, encryption) = (new MessageEncoder(keys, innerAuth: false), new MessageEncryption(keys));
        encoder.Add(FieldNames.Type, type);
        encoder.Add(Encoding.ASCII.GetBytes(field), "1");
        encryption.Encrypt(encoder, "ha_side"u8, compress: false, []);

        // As on a serial line.
        Assert.Equal(DecodeResult.Ok, new MessageDecoder(keys).TryDecode(encoder.FinishClassic(), out var message));
        Assert.Equal(isAccepted, encryption.TryDecrypt(message, encryption.KeyOf(message, 0, Key), out _));
    }
}
