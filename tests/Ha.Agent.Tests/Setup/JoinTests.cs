using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Setup;

namespace Ha.Agent.Tests.Setup;

/// <summary>How a second server gets the cluster's keys, both sides for real, on this machine's own loopback.</summary>
public sealed class JoinTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly JoinCode code = JoinCode.New();
    private readonly List<string> reported = [];
    private readonly Invitation invitation;
    private Func<ClusterAccess> grant = static () => Access;

    public JoinTests()
    {
        invitation = new Invitation(code, ["s2"], () => grant());
        invitation.Open(IPAddress.Loopback, port: 0);
    }

    private static ClusterAccess Access => new()
    {
        HaCf = "node s1 s2\n", AuthKeys = "auth 1\n1 sha256 secret\n", HaResources = "s1 192.168.1.100/24\n",
        SeenFrom = ImmutableSortedDictionary<string, string>.Empty,
    };

    public void Dispose() => invitation.Dispose();

    [Fact]
    public async Task WhoKnowsTheCode_GetsTheKeys_AndTheInvitationIsOver()
    {
        var waiting = Wait(Limit);
        var access = JoinRequest.Send("127.0.0.1", invitation.OpenPort, code, "s2");

        Assert.Equal(Access.AuthKeys, access.AuthKeys);
        Assert.Equal("s2", await waiting);
        Assert.Empty(reported);
    }

    [Fact]
    public async Task RejectedServer_GetsTheReason_AndMayJoinLaterWithTheFiles()
    {
        var file = new ServiceFile("/etc/haproxy/haproxy.cfg", 0b110_100_000, "root", "haproxy") { Content = [1, 2] };
        grant = static () => throw new SetupException("the reason");
        var waiting = Wait(Limit);
        var refused = Assert.Throws<SetupException>(
            () => JoinRequest.Send("127.0.0.1", invitation.OpenPort, code, "s2"));
        Assert.Contains("the reason", refused.Message, StringComparison.Ordinal);

        grant = () => Access with { Files = [file] };
        var received = Assert.Single(JoinRequest.Send("127.0.0.1", invitation.OpenPort, code, "s2").Files);

        Assert.Equal(file with { Content = null }, received with { Content = null });
        Assert.Equal(file.Content, received.Content);
        Assert.Equal("s2", await waiting);
    }

    [Fact]
    public async Task WrongCode_GetsNothing_AndVoidsTheRightOne()
    {
        var waiting = Wait(Limit);

        Assert.Throws<SetupException>(() => JoinRequest.Send("127.0.0.1", invitation.OpenPort, JoinCode.New(), "s2"));
        Assert.Null(await waiting);
        Assert.Contains("127.0.0.1 sent a wrong code", Assert.Single(reported), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ServerWithAnotherName_LearnsWhichIsExpected_AndMayTryAgain()
    {
        var waiting = Wait(Limit);
        var refused = Assert.Throws<SetupException>(
            () => JoinRequest.Send("127.0.0.1", invitation.OpenPort, code, "web7"));

        Assert.Contains("web7, but the cluster expects s2", refused.Message, StringComparison.Ordinal);
        JoinRequest.Send("127.0.0.1", invitation.OpenPort, code, "s2");
        Assert.Equal("s2", await waiting);
    }

    [Fact]
    public async Task ServerWithAnotherAddressThanTheNodesWereGiven_IsNotAdmitted()
    {
        IPAddress[] addresses = [IPAddress.Parse("192.0.2.4")];
        using var addressed = new Invitation(code, ["s2"], grant) { Addresses = addresses };
        addressed.Open(IPAddress.Loopback, port: 0);
        var waiting = Task.Run(() => addressed.Await(Limit, reported.Add));

        Assert.Throws<SetupException>(() => JoinRequest.Send("127.0.0.1", addressed.OpenPort, code, "s2"));

        addresses[0] = IPAddress.Loopback;
        JoinRequest.Send("127.0.0.1", addressed.OpenPort, code, "s2");
        Assert.Equal("s2", await waiting);
    }

    [Fact]
    public async Task ConnectionWithoutAWord_UsesNothingUp()
    {
        var waiting = Wait(Limit);
        using (var scanner = new TcpClient("127.0.0.1", invitation.OpenPort))
            scanner.GetStream().Write("GET / HTTP/1.0\r\n\r\n"u8);

        JoinRequest.Send("127.0.0.1", invitation.OpenPort, code, "s2");
        Assert.Equal("s2", await waiting);
    }

    [Fact]
    public void NobodyCame_TheCodeIsVoid()
    {
        Assert.Null(invitation.Await(TimeSpan.FromMilliseconds(1), reported.Add));
        Assert.Contains("the code has expired", Assert.Single(reported), StringComparison.Ordinal);
    }

    // Somebody between the two has a certificate of his own: a proof that he passes on fits no other.
    [Fact]
    public void Proof_HoldsForOneRoleOneCertificateAndOneContent()
    {
        var proof = code.Proof(JoinRole.Joining, [1], "s2"u8);

        Assert.Equal(proof, JoinCode.Read(code.ToString())!.Proof(JoinRole.Joining, [1], "s2"u8));
        Assert.NotEqual(proof, code.Proof(JoinRole.Inviting, [1], "s2"u8));
        Assert.NotEqual(proof, code.Proof(JoinRole.Joining, [2], "s2"u8));
        Assert.NotEqual(proof, code.Proof(JoinRole.Joining, [1], "s3"u8));
    }

    [Fact]
    public void Code_IsReadAsUsersWriteIt_AndAMistypedOneIsNoticed()
    {
        var written = code.ToString();
        var careless = written.Replace('0', 'o').Replace('1', 'l').Replace('-', ' ').ToLowerInvariant();
        Assert.Equal(written, JoinCode.Read(careless)?.ToString());
        Assert.Null(JoinCode.Read(written[..^1]));
        Assert.Null(JoinCode.Read(""));

        // Each single mistake changes the two letters of the check in all but one of 1,024 cases.
        var errors = Enumerable.Range(0, written.Length).Where(i => written[i] != '-')
            .Select(i => written[..i] + (written[i] == '7' ? '8' : '7') + written[(i + 1)..]);
        Assert.True(errors.Count(wrong => JoinCode.Read(wrong) is not null) <= 1);
    }

    private Task<string?> Wait(TimeSpan limit) =>
        Task.Factory.StartNew(() => invitation.Await(limit, reported.Add), TaskCreationOptions.LongRunning);
}
