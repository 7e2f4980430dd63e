using System.Buffers;
using System.Text;
using System.Text.Json;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.LoadBalancing.Requests;

namespace Ha.Api.Tests.LoadBalancer;

/// <summary>The files of the request log, and searches in them.</summary>
public sealed class RequestStoreTests : TimeProvider, IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("ha-requests-").FullName;
    private readonly RequestStore store;
    private DateTimeOffset now = DateTimeOffset.UtcNow;

    public RequestStoreTests() =>
        store = new(new ApiOptions { StateDirectory = directory, RequestLogMegabytes = 8 }, this);

    private static RequestLogQuery All => new() { Service = "shop", Limit = RequestLogQuery.MaxLimit };

    private FileInfo[] Files => new DirectoryInfo(directory).GetFiles("*.log", SearchOption.AllDirectories);

    /// <summary>A datagram as HAProxy 2.6 sends it.</summary>
    internal static byte[] Datagram(string fields) => Encoding.Latin1.GetBytes(
        $"<134>1 2026-12-30T09:42:07.286869+00:00 - haproxy 5106 - [request@32473 fields=\"{fields}\"] message\n");

    public override DateTimeOffset GetUtcNow() => now;

    public void Dispose()
    {
        store.Dispose();
        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public void Request_HasAllItsFields_AndItsQueryIsMaskedBeforeItIsStored()
    {
        Record("ha.shop web1 2001:db8::1 502 208 3 -1 17 SH POST /cart?token=kanar shop.test");

        var request = Assert.Single(Search(All).Items);

        Assert.Equal(new LoggedRequest
        {
            At = request.At, Node = "s1", Client = "2001:db8::1", Method = "POST", Host = "shop.test",
            Path = "/cart?***", Status = 502, Server = "web1", Bytes = 208, ConnectMs = 3, TotalMs = 17,
            Termination = "SH", Outcome = Core.Catalog.RequestLogMessages.RequestEnded("SH").Text,
        }, request);
        Assert.DoesNotContain("kanar", File.ReadAllText(Files.Single().FullName), StringComparison.Ordinal);
    }

    [Fact]
    public void StoredQuery_IsNeitherShownNorSearched_IfItIsMasked()
    {
        Record("ha.shop <NOSRV> 10.0.0.1 200 1 0 0 0 -- GET /a?token=kanar a.test", RequestLogMode.Full);

        Assert.Equal("/a?token=kanar", Search(All with { Text = "KANAR" }).Items.Single().Path);
        Assert.Empty(Search(All with { Text = "kanar", MasksQueries = true }).Items);
        Assert.Equal("/a?***", Search(All with { MasksQueries = true }).Items.Single().Path);
    }

    [Fact]
    public void DamagedDatagramsAndFiles_HideNoOtherRequest_AndYieldOnlyPrintableText()
    {
        const string Good = "ha.shop web1 10.0.0.1 200 1 0 0 0 -- GET /good a.test";
        var random = new Random(58);
        for (var round = 0; round < 2000; round++)
        {
            var junk = string.Concat(random.GetItems<string>([" ", "\n", "\\", "\"", "\e", "é", "!", "-", "?"], 3));
            Record(Good.Replace("good", "bad").Insert(random.Next(Good.Length), junk));
        }

        store.Append(null, "12 shop\n\n\0\0\0\n9999999999999999 shop x\n"u8);
        Record(Good);
        File.AppendAllText(Files.MaxBy(static file => file.Name)!.FullName, "1798623727286869 shop 2");

        Assert.Equal("/good", Search(All with { Text = "good" }).Items.Single().Path);
        Assert.All(Search(All).Items, static request =>
            Assert.DoesNotContain($"{request.Host}{request.Path}{request.Client}", static c => c is < '!' or > '~'));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void RandomSearches_ReturnWhatAFilterOfAllRequestsDoes_PageByPage()
    {
        var random = new Random(58);
        T One<T>(params T[] items) => items[random.Next(items.Length)];
        var all = Enumerable.Range(0, 12_000).Select(index => (Index: index, Service: One("shop", "shop", "shop2"),
            Server: One("a", "ab"), Status: One(200, 404, 503), Code: One("--", "LR", "CD"),
            Path: $"/Item/{index}/{new string('x', One(0, 0, 0, 900))}", Peer: One(null, null, null, null, null, "s2")))
            .ToList();
        foreach (var one in all.Where(static one => one.Peer is null || one.Path.Length < 99))
        {
            Record($"ha.{one.Service} {one.Server} 10.0.0.1 {one.Status} {one.Index} 0 0 0 {one.Code} GET {one.Path} h",
                peer: one.Peer);
        }

        for (var round = 0; round < 12; round++)
        {
            var query = All with
            {
                Text = One(null, "item/1", "77/", "503"), Server = One(null, "a"), OnlyFailed = random.Next(3) == 0,
                Status = One(null, StatusRange.TryParse("4xx")), Limit = One(77, 500),
            };
            var expected = all.Where(one => one.Service == "shop" && (one.Peer is null || one.Path.Length < 99)
                && one.Path.Contains(query.Text ?? "", StringComparison.OrdinalIgnoreCase)
                && one.Server == (query.Server ?? one.Server) && (query.Status is null || one.Status == 404)
                && (!query.OnlyFailed || one.Status == 503 || one.Code == "CD"));
            List<long> found = [];
            for (var page = new RequestLogPage { HasMore = true }; page.HasMore;)
            {
                query = query with { To = page.Items.LastOrDefault()?.At };
                page = RequestSearch.Merge([Search(query), Search(query, "s2")], query.Limit);
                found.AddRange(page.Items.Select(static request => request.Bytes));
                Assert.InRange(JsonSerializer.Serialize(page, ApiJson.Readable.RequestLogPage).Length,
                    0, PeerTopics.RequestSearch.MaxLength - 1000);
            }

            Assert.Equal(expected.Select(static one => (long)one.Index).Reverse(), found);
        }
    }

    [Fact]
    public void Log_KeepsItsNewestRequests_WithinItsSizeAndAge()
    {
        for (var index = 0; index < 12_000; index++)
            Record($"ha.shop a 10.0.0.1 200 {index} 0 0 0 -- GET /{new string('x', 1000)} h");

        Assert.InRange(Files.Sum(static file => file.Length), 7 << 20, (8 << 20) + 2000);
        Assert.Equal(11_999, Search(All).Items[0].Bytes);

        now += TimeSpan.FromDays(7.1);
        Assert.Empty(Search(All).Items);
        store.Prune();
        Assert.Empty(Files);
    }

    [Fact]
    public void UnwritableDirectory_IsAWarning_UntilItIsRepaired()
    {
        const string Request = "ha.shop a 10.0.0.1 200 1 0 0 0 -- GET / h";
        File.WriteAllText(Path.Combine(directory, "api"), "");
        Record(Request);
        Assert.Single(Search(All).Warnings);

        File.Delete(Path.Combine(directory, "api"));
        Record(Request);

        Assert.True(Search(All) is { Warnings: [], Items: [_] });
    }

    [Theory]
    [InlineData("h\" sample=\"0", 63)]
    [InlineData("h\" sample=\"-", 0)]
    [InlineData("h\\\" sample=\\\"0", 0)]
    public void OnlyASampledRequest_CountsThoseThatItStandsFor(string end, int skipped)
    {
        Record($"ha.shop a 10.0.0.1 200 1 0 0 0 -- GET / {end}");

        Assert.Equal((1, skipped), (Search(All).Items.Length, Search(All).Skipped));
    }

    private RequestLogPage Search(RequestLogQuery query, string? peer = null) =>
        store.Search(query, "s1", peer, CancellationToken.None);

    private void Record(string fields, RequestLogMode mode = RequestLogMode.On, string? peer = null)
    {
        var line = new ArrayBufferWriter<byte>();
        now += TimeSpan.FromMilliseconds(1);
        if (RequestDatagram.TryWrite(Datagram(fields), RequestLine.ToMicros(now), _ => mode, line))
            store.Append(peer, line.WrittenSpan);
    }
}
