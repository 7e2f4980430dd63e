using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Engine.Transport;
using Ha.Core.Protocol;
using Ha.Core.Protocol.Packets;
using Ha.Lab.Hosts;
using Ha.Lab.Watching;

namespace Ha.Packages.Tests;

/// <summary>Records the packets between s1 and s2, and reads their side messages with the agents' key logs.</summary>
internal sealed class PeerMessageCapture(Laboratory lab) : IDisposable
{
    private const int Port = 694;
    private const string KeyLog = "/var/log/ha-session-keys";

    private readonly PacketCapture capture =
        PacketCapture.AtPortOf(lab.S1, static frame => !frame.UdpPayload(Port).IsEmpty);

    /// <summary>Call it before the agent starts.</summary>
    public static void LogKeysOn(Server server) => server.Shell($"""
        touch {KeyLog}; mkdir -p /etc/systemd/system/ha-agent.service.d
        printf '[Service]\nEnvironment=HA_SESSION_KEY_LOG={KeyLog}\n' >/etc/systemd/system/ha-agent.service.d/keys.conf
        systemctl daemon-reload
        """);

    /// <summary>The texts so far, by topic.</summary>
    public ILookup<string, string> Read()
    {
        var keys = AuthKeysParser.Parse("authkeys", lab.S1.Read("/etc/ha.d/authkeys"), unixMode: 0, [])!;
        var (decoder, encryption) = (new MessageDecoder(keys), new MessageEncryption(keys));
        var sessions = (lab.S1.Read(KeyLog) + "\n" + lab.S2.Read(KeyLog))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(static secret => new MessageCipher(Convert.FromHexString(secret))).ToList();
        var pieces = new IncomingPieces();
        List<SideMessage> found = [];
        foreach (var frame in capture.Frames)
        {
            if (decoder.TryDecode(frame.UdpPayload(Port).Span, out var message) != DecodeResult.Ok) continue;
            var sender = message.TryGet(FieldNames.Source, out var name) && name.SequenceEqual("s1"u8) ? 0 : 1;
            var whole = message;
            if (message.TryGet(ClusterFields.PieceCount, out _) && !pieces.TryJoin(sender, message, out whole))
                continue;
            var plain = whole;
            if (whole.TryGet(ClusterFields.Ciphertext, out var encrypted))
            {
                var isRead = encryption.TryDecrypt(whole, encryption.KeyOf(whole, sender, decoder.Key), out plain);
                for (var i = 0; i < sessions.Count && !isRead; i++)
                    isRead = encryption.TryDecrypt(whole, sessions[i].KeyOf(encrypted), out plain);
                if (!isRead) continue;
            }

            if (plain.Type.SequenceEqual(ClusterMessageTypes.Side))
                found.Add(MessageBody.Read(plain, EngineJson.Default.SideMessage)!);
        }

        return found.ToLookup(static side => side.Topic, static side => side.Text);
    }

    public void Dispose() => capture.Dispose();
}
