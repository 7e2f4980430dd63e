using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Keys;
using Ha.Agent.Commands.Setup;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Tests.Keys;

/// <summary>A new key for the whole cluster: its texts, and how the other nodes get them.</summary>
public sealed class KeyRenewalTests
{
    private const string Present = "# ours\nauth 3\n3 md5 Hello!\n";
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    [Fact]
    public void EachStep_IsReceivedByNodesOfTheStepBefore()
    {
        var texts = AuthKeysText.Renew(Present)!;

        var (old, known, used, alone) = (Read(Present), Read(texts.Known), Read(texts.Used), Read(texts.Alone));
        Assert.Equal(AuthenticationMethod.Md5, known.Active.Method);
        Assert.Equal(AuthenticationMethod.Sha256, used.Active.Method);
        Assert.Equal(used.Active.Id, alone.Active.Id);
        Receives(old, known);
        Receives(known, used);
        Receives(used, alone);
        Assert.Null(alone.Acceptable(3, weaker: true));
        Assert.StartsWith("# ours\nauth 1\n1 sha256 ", texts.Alone, StringComparison.Ordinal);
        Assert.NotEqual(texts.Alone, AuthKeysText.Renew(Present)!.Alone);
    }

    [Fact]
    public void RenewedAgain_TheNumberOfTheOldKeyIsNotUsed()
    {
        var first = AuthKeysText.Renew(Present)!.Alone;

        var second = AuthKeysText.Renew(first)!;

        Assert.Equal(2, Read(second.Alone).Active.Id);
        Receives(Read(second.Known), Read(second.Used));
    }

    [Fact]
    public void NodesThatKnowTheCode_GetTheTexts_AndSayWhenTheyGoOn()
    {
        var code = JoinCode.New();
        using var meeting = new KeyRendezvous(code);
        meeting.Open(IPAddress.Loopback, 0);
        var reported = new List<string>();
        var taken = new List<string>();
        var other = new Thread(() =>
        {
            using var line = Meet(meeting.OpenPort, code, "s2");
            while (line.ReceiveKeys() is { } text)
            {
                taken.Add(Encoding.UTF8.GetString(text));
                line.Respond(taken.Count == 2 ? "its disk is full" : null);
            }
        });
        other.Start();

        var s2 = Assert.Single(meeting.Await(["s2"], WaitTimeout, reported.Add));
        s2.SendKeys("one"u8.ToArray());
        s2.AwaitChange();
        s2.SendKeys("two"u8.ToArray());
        var refused = Assert.Throws<SetupException>(s2.AwaitChange);
        s2.End();

        Assert.True(other.Join(WaitTimeout));
        Assert.Equal(["one", "two"], taken);
        Assert.Equal("s2: its disk is full", refused.Message);
        Assert.Equal(["s2 has connected"], reported);
    }

    [Fact]
    public void WrongCode_EndsIt_AndNothingIsGiven()
    {
        using var meeting = new KeyRendezvous(JoinCode.New());
        meeting.Open(IPAddress.Loopback, 0);
        var other = new Thread(() =>
        {
            using var line = Meet(meeting.OpenPort, JoinCode.New(), "s2");
        });
        other.Start();

        var ended = Assert.Throws<SetupException>(() => meeting.Await(["s2"], WaitTimeout, static _ => { }));

        Assert.Contains("wrong code", ended.Message, StringComparison.Ordinal);
        Assert.True(other.Join(WaitTimeout));
    }

    private static KeyRotationChannel Meet(int port, JoinCode code, string node)
    {
        var client = new TcpClient();
        client.Connect(IPAddress.Loopback, port);
        var tls = new SslStream(client.GetStream(), false, static (_, certificate, _, _) => certificate is not null);
        tls.AuthenticateAsClient(SetupCertificates.InvitationName);
        var hash = tls.RemoteCertificate!.GetCertHash(HashAlgorithmName.SHA256);
        JoinMessages.Write(tls, JsonSerializer.SerializeToUtf8Bytes(
            new JoinApplication(node, code.Proof(JoinRole.Joining, hash, Encoding.UTF8.GetBytes(node))),
            JoinMessages.Default.JoinApplication));
        return new KeyRotationChannel(tls, code, hash, "s1");
    }

    private static void Receives(AuthenticationKeys one, AuthenticationKeys other)
    {
        Assert.NotNull(one.Acceptable(other.Active.Id, weaker: true));
        Assert.NotNull(other.Acceptable(one.Active.Id, weaker: true));
    }

    private static AuthenticationKeys Read(string text)
    {
        var findings = new List<ConfigurationFinding>();
        return AuthKeysParser.Parse("authkeys", text, Convert.ToInt32("600", 8), findings)
            ?? throw new InvalidOperationException(string.Join('\n', findings));
    }
}
