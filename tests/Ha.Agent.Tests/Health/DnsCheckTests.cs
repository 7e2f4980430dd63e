using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Checks;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Model;
using static Ha.Agent.Tests.Health.Looking;
using static Ha.Core.Catalog.CheckResultMessages;

namespace Ha.Agent.Tests.Health;

/// <summary>DNS checks against a server that a test writes the answers of.</summary>
public sealed class DnsCheckTests
{
    private const ushort Alias = 5;
    private static readonly byte[] Ours = [192, 168, 1, 100];

    [Fact]
    public void AddressThatIsWanted_IsFound_AlsoBehindAnAlias()
    {
        byte[] Answer(byte[] question) => Reply(question, 0, (Alias, "\x03www\0"u8.ToArray()), (1, Ours));

        Good(DnsCheckResolved("www.example.org", "192.168.1.100"), Inspect(Answer, ("answer", "192.168.1.100")));
        Good(DnsCheckHasRecords("www.example.org", "A"), Inspect(Answer));
        Bad(DnsCheckWrongAddress("www.example.org", ["192.168.1.100"], "192.168.1.101"),
            Inspect(Answer, ("answer", "192.168.1.101")));
        Bad(DnsCheckNoRecord("www.example.org", "AAAA", isTruncated: false), Inspect(Answer, ("record", "aaaa")));
    }

    [Theory]
    [InlineData(2, "SERVFAIL")]
    [InlineData(3, "NXDOMAIN")]
    [InlineData(5, "REFUSED")]
    [InlineData(9, "9")]
    public void ServerThatRefuses_IsBad(int code, string expected)
    {
        var found = Inspect(question => Reply(question, code));

        Bad(DnsCheckError("www.example.org", code), found);
        Bad(expected, found);
    }

    [Fact]
    public async Task AnswerThatDidNotFit_ComesWholeOverTcp()
    {
        static byte[] Cut(byte[] question)
        {
            var reply = Reply(question, 0);
            reply[2] |= 0x02;
            return reply;
        }

        Bad(DnsCheckNoRecord("www.example.org", "A", isTruncated: true), Inspect(Cut, ("answer", "192.168.1.100")));

        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var serving = Task.Run(async () =>
        {
            using var client = await server.AcceptTcpClientAsync();
            var stream = client.GetStream();
            var head = new byte[2];
            await stream.ReadExactlyAsync(head);
            var question = new byte[BinaryPrimitives.ReadUInt16BigEndian(head)];
            await stream.ReadExactlyAsync(question);
            var reply = Reply(question, 0, (1, Ours));
            await stream.WriteAsync(new byte[] { (byte)(reply.Length >> 8), (byte)reply.Length });
            await stream.WriteAsync(reply);
        });

        Good(DnsCheckResolved("www.example.org", "192.168.1.100"),
            Inspect(Cut, WaitTimeout, ((IPEndPoint)server.LocalEndpoint).Port, ("answer", "192.168.1.100")));
        await serving.WaitAsync(WaitTimeout);
    }

    [Fact]
    public void AnswersToOtherQuestions_AreNone()
    {
        byte[] Other(byte[] question)
        {
            question[^5] ^= 0x01;
            return Reply(question, 0, (1, Ours));
        }

        byte[] Forged(byte[] question)
        {
            var reply = Reply(question, 0, (1, Ours));
            reply[0] ^= 0xFF;
            return reply;
        }

        foreach (var answer in (Func<byte[], byte[]>[])[Other, Forged, question => question, _ => [], _ => [1, 2, 3]])
            Bad(CheckProbeTimedOut(Short), Inspect(answer, Short));
    }

    [Fact]
    public void NothingListens_IsRefusedAtOnce() =>
        Bad("Connection refused", Once(new DnsCheck(), At(CheckKind.Dns, ("server", "127.0.0.1"), ("name", "a"),
            ("port", LoopbackPort.Free().ToString(CultureInfo.InvariantCulture)))));

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void BrokenAnswers_AreReadWithoutFault()
    {
        var random = new Random(Rounds.Seed(7));
        var question = DnsMessage.Query(0x1234, "www.example.org.", 1);
        var good = Reply([.. question], 0, (1, Ours), (28, new byte[16]), (Alias, [0xC0, 12]));
        Assert.Equal(3, DnsMessage.Read(good, question)!.Records.Length);
        for (var i = 0; i < 50_000; i++)
        {
            var broken = good[..random.Next(good.Length + 1)];
            for (var change = random.Next(4); change > 0 && broken.Length > 0; change--)
                broken[random.Next(broken.Length)] = (byte)random.Next(256);
            var answer = DnsMessage.Read(broken, question);
            Assert.True(answer is null || answer.Records.Length <= 64);
        }
    }

    [Fact]
    public void Question_IsWhatServersExpect() => Assert.Equal(
        "1234" + "0100" + "0001" + "0000" + "0000" + "0000" + "03777777076578616D706C65036F726700" + "001C" + "0001",
        Convert.ToHexString(DnsMessage.Query(0x1234, "www.example.org", 28)));

    private static CheckFinding Inspect(Func<byte[], byte[]> answer, params (string, string)[] more) =>
        Inspect(answer, WaitTimeout, more);

    private static CheckFinding Inspect(
        Func<byte[], byte[]> answer, TimeSpan timeout, params (string, string)[] more) =>
        Inspect(answer, timeout, 0, more);

    private static CheckFinding Inspect(
        Func<byte[], byte[]> answer, TimeSpan timeout, int onPort, params (string, string)[] more)
    {
        using var server = new UdpClient(new IPEndPoint(IPAddress.Loopback, onPort));
        var port = ((IPEndPoint)server.Client.LocalEndPoint!).Port;
        var thread = new Thread(() =>
        {
            try
            {
                while (true)
                {
                    IPEndPoint? from = null;
                    var question = server.Receive(ref from);
                    // So a receive ends whose socket is closed.
                    if (question.Length == 0) return;
                    server.Send(answer(question), from);
                }
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                // The test has ended.
            }
        }) { IsBackground = true };
        thread.Start();
        return Once(new DnsCheck(), At(CheckKind.Dns, timeout,
        [
            ("server", "127.0.0.1"), ("port", port.ToString(CultureInfo.InvariantCulture)), ("name", "www.example.org"),
            .. more,
        ]));
    }

    private static byte[] Reply(byte[] question, int code, params (ushort Type, byte[] Data)[] records)
    {
        var reply = new List<byte>(question);
        reply[2] = 0x81;
        reply[3] = (byte)(0x80 | code);
        reply[7] = (byte)records.Length;
        Span<byte> head = stackalloc byte[12];
        foreach (var (type, data) in records)
        {
            BinaryPrimitives.WriteUInt16BigEndian(head, 0xC00C);
            BinaryPrimitives.WriteUInt16BigEndian(head[2..], type);
            BinaryPrimitives.WriteUInt16BigEndian(head[4..], 1);
            BinaryPrimitives.WriteUInt32BigEndian(head[6..], 60);
            BinaryPrimitives.WriteUInt16BigEndian(head[10..], (ushort)data.Length);
            reply.AddRange(head);
            reply.AddRange(data);
        }

        return [.. reply];
    }
}
