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
    private readonly ResponseTimes times = new();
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
            Service = "shop",
            Termination = "SH", Outcome = Core.Catalog.RequestLogMessages.RequestEnded("SH").Text,
        }, request);
        Assert.DoesNotContain("kanar", File.ReadAllText(Files.Single().FullName), StringComparison.Ordinal);
    }

    [Fact]
    public void SlowRequests_AreFound_AndClientsAreCountedOverAllNodes()
    {
        Record("ha.shop web1 10.0.0.1 200 9000 1 2 1000 -- GET /quick a.test");
        Record("ha.shop web1 10.0.0.2 404 1 1 2 1001 -- GET /slow a.test");
        Record("ha.shop web1 10.0.0.2 200 1 1 2 3 -- GET / a.test");
        Record("ha.shop web1 10.0.0.3 200 1 1 2 3 -- GET / a.test test");

        var counted = Search(All with { CountsClients = true });

        Assert.Equal("/slow", Search(All with { SlowerThanMs = 1000 }).Items.Single().Path);
        Assert.Equal<ClientCount>([new("10.0.0.2", 4, 2), new("10.0.0.1", 2, 0)],
            RequestSearch.Merge([counted, counted], limit: 10).Clients!.Value);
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
    [Trait(Category.Name, Rounds.Category)]
    public void DamagedDatagramsAndFiles_HideNoOtherRequest_AndYieldOnlyPrintableText()
    {
        const string Good = "ha.shop web1 10.0.0.1 200 1 0 0 0 -- GET /good a.test";
        var random = new Random(Rounds.Seed(58));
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
    [Trait(Category.Name, Rounds.Category)]
    public void RandomSearches_ReturnWhatAFilterOfAllRequestsDoes_PageByPage()
    {
        var random = new Random(Rounds.Seed(58));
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
    [InlineData("h\" mark=\"0", 63)]
    [InlineData("h\" mark=\"-", 0)]
    [InlineData("h\\\" mark=\\\"0", 0)]
    public void OnlyASampledRequest_CountsThoseThatItStandsFor(string end, int skipped)
    {
        Record($"ha.shop a 10.0.0.1 200 1 0 0 0 -- GET / {end}");

        Assert.Equal((1, skipped), (Search(All).Items.Length, Search(All).Skipped));
        Assert.Equal(skipped + 1, times.Take().Single().Value.Requests);
    }

    [Theory]
    [InlineData("GET / h test", "GET", "h", true)]
    [InlineData("- - - test", null, null, true)]
    [InlineData("GET / test", "GET", "test", null)]
    public void TestRequest_IsMarked(string end, string? method, string? host, bool? isTest)
    {
        Record($"ha.shop a 10.0.0.1 200 1 0 0 0 -- {end}");

        var request = Assert.Single(Search(All).Items);
        Assert.Equal((method, host, isTest), (request.Method, request.Host, request.IsTest));
    }

    [Theory]
    [InlineData("ha.shop <NOSRV> ::1 403 9 -1 -1 0 PR GET /a h\" mark=\"DenyList", "shop", RequestRule.DenyList)]
    [InlineData("ha.not.found <NOSRV> ::1 404 9 -1 -1 0 LR GET /c?kanar h\" mark=\"NoService",
        null, RequestRule.NoService)]
    [InlineData("ha.::1:443:tls <NOSRV> ::1 400 0 -1 -1 0 PR <BADREQ> <BADREQ> -", null, RequestRule.InvalidRequest)]
    [InlineData("ha.10.0.0.9:444 <NOSRV> ::1 - 0 -1 - 9 SC - - a.test", null, RequestRule.NoService)]
    public void StoppedRequest_NamesItsRule(string fields, string? service, RequestRule rule)
    {
        Record("ha.redirect:443 <NOSRV> ::1 308 9 -1 -1 0 LR GET /of-a-service-without-log h");
        Record(fields, RequestLogMode.Full);

        var request = Assert.Single(Search(All with { Service = RequestLogQuery.AnyService }).Items);
        Assert.True(request.Service == service && request.Rule == rule && request.Server is null, $"{request}");
        Assert.Equal(request, Search(All with { Service = service ?? RequestLogQuery.NoService }).Items.Single());
        Assert.DoesNotContain("kanar", $"{request}", StringComparison.Ordinal);
        Assert.Empty(times.Take());
    }

    [Fact]
    public void TestsOfTheCluster_CanBeOmitted_ButAnotherClientCannotHideBehindTheMark()
    {
        Record("ha.shop a 10.0.0.1 200 1 0 0 0 -- GET /own h test");
        Record("ha.shop a 10.0.0.1 200 1 0 0 0 -- GET /plain h");
        Record("ha.shop a 10.0.0.2 200 1 0 0 0 -- GET /marked h test");

        Assert.Equal(["/marked", "/plain"],
            Search(All with { OmittedTesters = ["10.0.0.1"] }).Items.Select(static request => request.Path));
    }

    [Fact]
    public void RedirectToHttps_IsLogged_ButNotAsUnmatched()
    {
        Record("ha.redirect:443 <NOSRV> ::1 308 9 -1 -1 0 LR GET / h\" mark=\"HttpsRedirect");

        Assert.Single(Search(All with { Service = RequestLogQuery.AnyService }).Items);
        Assert.Empty(Search(All with { Service = RequestLogQuery.NoService }).Items);
    }

    [Fact]
    public void FailedHandshake_HasItsClientPortAndError()
    {
        Record(Encoding.ASCII.GetBytes("<134>1 2027-01-01T12:05:17.947+00:00 - haproxy 12479 - - fd00::7:33524 "
            + "[01/Jan/2027:12:05:17.947] ha.fd00::100:443/1: SSL handshake failure\n"));

        var request = Assert.Single(Search(All with { Service = RequestLogQuery.NoService, OnlyFailed = true }).Items);
        Assert.True(request is { Client: "fd00::7", Host: "[fd00::100]:443", Rule: RequestRule.Handshake, Path: null });
        Assert.Equal(Core.Catalog.RequestLogMessages.RequestHandshakeFailed("SSL handshake failure").Text,
            request.Outcome);
    }

    [Theory]
    [InlineData("shop.test/admin", 1)]
    [InlineData("https://Shop.test/admin/x", 1)]
    [InlineData("admin/x", 1)]
    [InlineData("shop.test/x", 0)]
    public void Search_FindsAUrlAsTheLogShowsIt(string text, int matches)
    {
        Record("ha.shop a 10.0.0.1 200 1 0 0 0 -- GET /admin/x shop.test");

        Assert.Equal(matches, Search(All with { Text = text }).Items.Length);
    }

    private RequestLogPage Search(RequestLogQuery query, string? peer = null) =>
        store.Search(query, "s1", peer, CancellationToken.None);

    private void Record(string fields, RequestLogMode mode = RequestLogMode.On, string? peer = null) =>
        Record(Datagram(fields), mode, peer);

    private void Record(byte[] datagram, RequestLogMode mode = RequestLogMode.On, string? peer = null)
    {
        var line = new ArrayBufferWriter<byte>();
        now += TimeSpan.FromMilliseconds(1);
        new RequestDatagram(_ => mode, times).Write(datagram, RequestLine.ToMicros(now), line);
        if (line.WrittenCount > 0) store.Append(peer, line.WrittenSpan);
    }
}
