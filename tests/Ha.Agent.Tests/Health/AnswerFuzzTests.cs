using System.Text;
using Ha.Agent.Checks;
using Ha.Tests;

namespace Ha.Agent.Tests.Health;

/// <summary>Whatever a server answers to a health check, something is found out: never an exception.</summary>
[Trait("Category", Rounds.Category)]
public sealed class AnswerFuzzTests
{
    private const string Web = "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
        + "5;a=b\r\nhello\r\n6\r\n world\r\n0\r\n\r\n";

    private static readonly string[] Pieces =
    [
        "\r\n", "\n", "\0", ":", " ", "Content-Length: 99999999999\r\n", "Content-Length: -1\r\n", "ffffffff",
        "7fffffff\r\n", new('9', 400), new('x', 70_000),
    ];

    [Fact]
    public void MutatedAnswersOfWebServers_AreReadOrNamedAsNone()
    {
        var random = new Random(Rounds.Seed(20261220));
        for (var round = 0; round < Rounds.Of(3000); round++)
        {
            var text = Web;
            for (var edits = random.Next(1, 6); edits > 0; edits--)
            {
                var at = random.Next(text.Length + 1);
                text = random.Next(2) == 0 ? text.Insert(at, Pieces[random.Next(Pieces.Length)])
                    : text.Remove(at, Math.Min(text.Length - at, random.Next(1, 30)));
            }

            var bytes = Encoding.Latin1.GetBytes(text);
            var sent = 0;
            var response = HttpCheckResponse.Read(buffer =>
            {
                var part = Math.Min(Math.Min(buffer.Length, bytes.Length - sent), random.Next(1, 4000));
                bytes.AsSpan(sent, part).CopyTo(buffer);
                sent += part;
                return part;
            }, wantsBody: true);

            Assert.True(!response.Problem.IsNone || response.Status is >= 200 and < 1000, $"round {round}");
            Assert.DoesNotContain(response.Problem.Text + response.Reason, char.IsControl);
        }
    }

    [Fact]
    public void MutatedAnswersOfNameServers_AreReadOrNone()
    {
        var request = DnsMessage.Query(7, "www.example.org", DnsMessage.TypeOf("a"));
        byte[] good = [.. request, 0xC0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 10, 0, 0, 1,
            3, 0x77, 0x77, 0x77, 0, 0, 16, 0, 1, 0, 0, 0, 60, 0, 2, 1, 0x78];
        (good[2], good[3], good[7]) = (0x81, 0x80, 2);
        Assert.Equal(2, DnsMessage.Read(good, request)!.Records.Length);
        var random = new Random(Rounds.Seed(20261220));
        var read = 0;
        for (var round = 0; round < Rounds.Of(100_000); round++)
        {
            var message = good.ToArray();
            for (var edits = random.Next(1, 5); edits > 0; edits--)
                message[random.Next(2, message.Length)] = (byte)random.Next();
            if (random.Next(3) == 0) Array.Resize(ref message, random.Next(message.Length));
            read += DnsMessage.Read(message, request) is null ? 0 : 1;
        }

        Assert.NotEqual(0, read);
    }
}
